package dev.troupe.mapreduce.task.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitPlanTest {

  private static final long MIB = 1 << 20;
  private static final JobSpec JOB =
      TestJobs.spec(new WordCount(), Path.of("/in"), Path.of("/out"), Map.of());

  private static Entry file(int number, long length) {
    return new Entry("/in/dt=2026-12-01/größe-" + number, FileTree.Kind.PLAIN, length, 64 * MIB);
  }

  private static List<List<Split>> tasks(List<Entry> files, int slots, boolean mayShare) {
    return new SplitPlan(JOB, files, slots, mayShare).tasks(Set.of(), List.of(), Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @CsvSource({
    "100000, 1000, 3, 25",
    "100000, 1000, 40, 40",
    "1000, 1048576, 2, 16",
    "100, 10, 8, 8",
    "16, 10, 2, 16"
  })
  void smallFilesShareTasksButFillTheSlots(int count, long length, int slots, int expected) {
    List<Entry> files = IntStream.range(0, count).mapToObj(i -> file(i, length)).toList();
    assertThat(tasks(files, slots, true).size()).isEqualTo(expected);
    assertThat(tasks(files, slots, false).size()).isEqualTo(count);
  }

  @ParameterizedTest
  @CsvSource({
    "256, 1, 4",
    "256, 2, 4",
    "257, 2, 4",
    "256, 3, 8",
    "244, 3, 8",
    "64, 8, 8",
    "10, 64, 3",
    "6400, 8, 100"
  })
  void splitsShrinkUntilTheyFillTheSlots(long mebibytes, int slots, int expected) {
    assertThat(tasks(List.of(file(0, mebibytes * MIB)), slots, true)).hasSize(expected);
  }

  @Test
  void aPackedFileIsOneTask() {
    Entry file = file(0, 500 * MIB);
    assertThat(new SplitPlan(JOB, List.of(file), 8, true).tasks(Set.of(file.path()), List.of(), 99))
        .containsExactly(List.of(FileList.whole(file.path(), file.length())));
  }

  @Test
  void theTasksHaveEveryByteOnceAndInOrder() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<Entry> files =
          IntStream.range(0, random.nextInt(200))
              .mapToObj(i -> file(i, random.nextLong(1L << random.nextInt(29))))
              .toList();
      FileList list = FileList.of(tasks(files, random.nextInt(1, 20), true), "/job");
      List<Split> joined = new ArrayList<>();
      for (Split split : list.splits().stream().flatMap(s -> pieces(list, s).stream()).toList()) {
        if (split.start() > 0) {
          Split before = joined.remove(joined.size() - 1);
          assertThat(List.of(before.path(), before.end()))
              .isEqualTo(List.of(split.path(), split.start()));
        }
        joined.add(new Split(split.path(), 0, split.end(), split.fileLength()));
      }
      assertThat(joined)
          .as("seed %s", seed)
          .isEqualTo(
              files.stream()
                  .filter(file -> file.length() > 0)
                  .map(file -> FileList.whole(file.path(), file.length()))
                  .toList());
    }
  }

  private static List<Split> pieces(FileList list, Split split) {
    return FileList.isList(split)
        ? FileList.files(Arrays.copyOfRange(list.bytes(), (int) split.start(), (int) split.end()))
        : List.of(split);
  }
}
