package dev.troupe.mapreduce.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded appends, merges and removals, beside a list of the runs whose rows each file has. */
class RunRecordsTest {
  private final Map<String, Set<String>> runsByFile = new TreeMap<>();
  private final Set<String> damaged = new HashSet<>();
  private final Set<String> runs = new HashSet<>();
  private List<String> records = new ArrayList<>();

  private static String folderOf(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private static String part(String folder, int run) {
    return "%s/part-m-00000-%012x-4.parquet".formatted(folder, run);
  }

  private RunRecords parsed() {
    return new RunRecords(List.copyOf(runsByFile.keySet()), records);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10, 40})
  void aRunIsPresentOnlyWithAllItsRows(int folders) {
    for (int seed = 0; seed < 12; seed++) {
      new RunRecordsTest().play(new Random(seed), folders);
    }
  }

  private void play(Random random, int count) {
    for (int night = 0; night < 30; night++) {
      List<String> folders =
          random
              .ints(1 + random.nextInt(count), 0, count)
              .distinct()
              .mapToObj(day -> "/day=" + day)
              .toList();
      List<String> there =
          runsByFile.keySet().stream().filter(path -> folders.contains(folderOf(path))).toList();
      switch (random.nextInt(8)) {
        case 0 -> there.forEach(path -> damaged.addAll(runsByFile.remove(path)));
        case 1, 2 -> merge(there, night);
        case 3 -> merge(List.copyOf(runsByFile.keySet()), night);
        default -> append(folders, night);
      }
      RunRecords now = parsed();
      for (String run : runs) {
        // Beyond twelve folders a record is coarse, and may doubt rows that are there.
        if (damaged.contains(run) || damaged.isEmpty() || count <= 12) {
          assertThat(now.find(run))
              .isEqualTo(
                  new EarlierRun(
                      damaged.contains(run) ? EarlierRun.State.CHANGED : EarlierRun.State.PRESENT,
                      OptionalLong.of(7)));
        }
      }
    }
  }

  private void append(List<String> folders, int night) {
    List<String> paths = folders.stream().map(folder -> part(folder, night)).toList();
    paths.forEach(path -> runsByFile.put(path, Set.of("run" + night)));
    runs.add("run" + night);
    records.addAll(RunRecords.of("run" + night, OptionalLong.of(7), paths));
  }

  private void merge(List<String> paths, int night) {
    records =
        parsed()
            .afterCopy(
                paths, paths.stream().map(path -> part(folderOf(path), night)).distinct().toList());
    for (String path : paths) {
      Set<String> moving = runsByFile.remove(path);
      runsByFile
          .computeIfAbsent(part(folderOf(path), night), merged -> new HashSet<>())
          .addAll(moving);
    }
  }
}
