package dev.troupe.mapreduce.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.TaskId;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A coordinator crashes at each step of committing folders, and the next one completes them. */
class OutputCommitTest {
  private static final JobSpec SPEC =
      JobBuilder.describe(
          new WordCount(),
          List.of("/in"),
          "/out",
          Map.of("output.kind", "csv", "output.folders-by", "key"),
          Optional.empty());

  /** Files, and folders with a slash at their end. */
  private final TreeSet<String> paths = new TreeSet<>();

  private int callsLeft;

  private final JobFiles files =
      (JobFiles)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {JobFiles.class},
              (proxy, method, arguments) ->
                  CompletableFuture.supplyAsync(
                      () -> call(method.getName(), arguments), Runnable::run));

  @Test
  void theFilesOfTwoAttemptsNeverMix() {
    OutputCommit commit = new OutputCommit(files, "job", SPEC);
    Set<List<String>> results = new HashSet<>();
    for (int crash = 0; crash < 8; crash++) {
      paths.clear();
      callsLeft = crash;
      boolean journalled = succeeds(commit.commitTask(attempt(0, "a", "b"), Map.of()));
      if (!journalled || !succeeds(commit.commitJob(Map.of()))) {
        callsLeft = Integer.MAX_VALUE;
        assertThat(journalled || succeeds(commit.commitTask(attempt(1, "b", "c"), Map.of())))
            .isTrue();
        assertThat(succeeds(commit.commitJob(Map.of()))).isTrue();
      }
      results.add(filesIn("/out").toList());
    }
    assertThat(results)
        .containsExactlyInAnyOrder(
            List.of("/out/key=a/part", "/out/key=b/part"),
            List.of("/out/key=b/part", "/out/key=c/part"));
  }

  @ParameterizedTest
  @CsvSource({"0,0,0", "0,5,1", "5,0,0", "5,5,0 1"})
  void anEmptyPartOfCsvStaysOnlyInAnEmptyTable(long first, long second, String kept) {
    JobSpec csv =
        JobBuilder.describe(
            new WordCount(),
            List.of("/in"),
            "/out",
            Map.of("output.kind", "csv"),
            Optional.empty());
    OutputCommit commit = new OutputCommit(files, "job", csv);
    List<AttemptId> attempts =
        Stream.of(0, 1).map(task -> new AttemptId("job", TaskId.reduce(task), 0)).toList();
    List<Supplier<CompletionStage<?>>> steps =
        List.of(
            () -> commit.commitTask(attempts.get(0), rows(first)),
            () -> commit.commitTask(attempts.get(1), rows(second)),
            () -> commit.commitJob(rows(first + second)));
    for (int crash = 0; crash < 5; crash++) {
      paths.clear();
      attempts.forEach(attempt -> paths.add(JobPaths.draft(attempt)));
      callsLeft = crash;
      for (Supplier<CompletionStage<?>> step : steps) {
        if (!succeeds(step.get())) {
          callsLeft = Integer.MAX_VALUE;
          assertThat(succeeds(step.get())).isTrue();
        }
      }
      assertThat(filesIn("/out"))
          .isEqualTo(Stream.of(kept.split(" ")).map("/out/part-r-0000%s.csv"::formatted).toList());
    }
  }

  private static Map<String, Long> rows(long count) {
    return Map.of(Counters.REDUCE_OUTPUT_RECORDS, count);
  }

  private static boolean succeeds(CompletionStage<?> step) {
    return step.handle((done, failure) -> failure == null).toCompletableFuture().join();
  }

  private AttemptId attempt(int number, String... keys) {
    AttemptId id = new AttemptId("job", TaskId.reduce(0), number);
    paths.add(JobPaths.draft(id) + "/");
    Stream.of(keys).forEach(key -> paths.add(JobPaths.draft(id) + "/key=" + key + "/part"));
    return id;
  }

  /** The last call before a crash takes effect, but is not answered. */
  private Object call(String method, Object[] arguments) {
    assertThat(callsLeft).isNotNegative();
    Object answer = Done.getInstance();
    switch (method) {
      case "makeFolder" -> paths.add(arguments[0] + "/");
      case "exists" -> answer = !below(arguments[0]).isEmpty();
      case "inputs" ->
          answer =
              filesIn(((List<?>) arguments[0]).get(0))
                  .map(path -> new JobFiles.InputFile(path, 1, 1))
                  .toList();
      default -> move((String) arguments[0], (String) arguments[1]);
    }
    assertThat(--callsLeft).isNotNegative();
    return answer;
  }

  private void move(String from, String to) {
    assertThat(below(from).isEmpty()).isNotEqualTo(below(to).isEmpty());
    for (String path : below(from)) {
      paths.remove(path);
      paths.add(to + path.substring(from.length()));
    }
  }

  private Stream<String> filesIn(Object folder) {
    return below(folder).stream().filter(path -> !path.endsWith("/"));
  }

  private List<String> below(Object top) {
    return paths.stream().filter(path -> (path + "/").startsWith(top + "/")).toList();
  }
}
