package dev.troupe.mapreduce.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.MapReduceSettings.Limits;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobFormatRules;
import dev.troupe.mapreduce.task.TestJobs;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobPlanTest {

  private static final int FILES = 2_500;
  private static final byte[] GZIP = {0x1f, (byte) 0x8b, 8};

  /** Files that get shorter with their numbers, and one of them packed. */
  private static JobFiles files(String packed) {
    List<FileTree.Entry> entries =
        IntStream.range(0, FILES)
            .mapToObj(
                i -> new FileTree.Entry("/in/" + i, FileTree.Kind.PLAIN, (32 << 20) - i, 64 << 20))
            .toList();
    return (JobFiles)
        Proxy.newProxyInstance(
            JobFiles.class.getClassLoader(),
            new Class<?>[] {JobFiles.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "exists" -> completedFuture(false);
                  case "knowsLists" -> true;
                  case "listing" -> completedFuture(new InputListing(entries, 0, List.of()));
                  case "head" -> completedFuture(arguments[0].equals(packed) ? GZIP : new byte[3]);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  @ParameterizedTest
  @CsvSource({"4, true, /in/2499, true", "4, true, none, false"})
  void onePackedFileAmongManyKeepsAJobFromOldWorkers(
      int slots, boolean anyOld, String packed, boolean needsCurrent) {
    JobSpec spec = TestJobs.spec(new WordCount(), Path.of("/in"), Path.of("/out"), Map.of());
    JobPlan plan =
        JobPlan.of(
                "job",
                spec,
                files(packed),
                new Limits(1, 1, 1, FILES, 100),
                new InputPlan.Workers(slots, anyOld))
            .toCompletableFuture()
            .join();
    assertThat(plan.splits().size()).isEqualTo(FILES);
    assertThat(JobFormatRules.needsCurrent(plan.spec())).isEqualTo(needsCurrent);
  }
}
