package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stages of a small input share one reduce task. */
class SmallStagesTest {
  record Word(String text, long times) {}

  private static final Pipeline WORDS = in -> counted(in.lines().distinct()).write(TEXT);

  @TempDir Path folder;

  private static Table<String> counted(Table<String> lines) {
    return lines
        .groupBy(line -> line.substring(0, 1))
        .aggregate(Word.class, count())
        .sort(descending(Word::times).thenAscending(Word::text))
        .map(word -> word.text() + "=" + word.times());
  }

  private Map<String, Long> run(
      Pipeline pipeline, List<String> lines, String output, Map<String, String> parameters)
      throws Exception {
    Path input = Files.write(folder.resolve(output + ".txt"), lines);
    return LocalRunner.run(pipeline, List.of(input.toString()), folder + "/" + output, parameters);
  }

  @Test
  void theyAreOneJobWithTheRowsAndCountsOfThree() throws Exception {
    List<String> lines = List.of("be", "at", "by", "be", "co", "an", "bo");

    Map<String, Long> small = run(WORDS, lines, "small", Map.of());
    Map<String, Long> named = run(WORDS, lines, "named", Map.of("job.reducers", "4"));

    assertThat(Outputs.lines(folder.resolve("small")))
        .containsExactly("b=3", "a=2", "c=1")
        .isEqualTo(Outputs.lines(folder.resolve("named")));
    assertThat(small)
        .containsEntry("stage 1 rows in", 7L)
        .containsEntry("stage 1 rows out", 6L)
        .containsEntry("stage 2 rows in", 6L)
        .containsEntry("stage 3 rows in", 3L)
        .containsEntry("stage 3 rows out", 3L)
        .containsKey("stage 3 milliseconds")
        .doesNotContainKeys("stage 1 milliseconds", "stage 2 milliseconds");
    assertThat(named).containsKeys("stage 1 milliseconds", "stage 2 milliseconds");
  }

  @Test
  void aLargerStageIsDividedAndTheSmallOnesBehindItAreNot() throws Exception {
    List<String> lines =
        IntStream.range(0, 45_000).mapToObj(i -> (i % 900) + "x".repeat(100)).toList();

    Map<String, Long> counters = run(WORDS, lines, "out", Map.of());
    run(in -> in.lines().distinct().write(TEXT), lines, "different", Map.of());

    assertThat(Outputs.lines(folder.resolve("out"))).startsWith("1=111").endsWith("9=11", "0=1");
    assertThat(counters)
        .containsKeys("stage 1 milliseconds", "stage 3 milliseconds")
        .doesNotContainKey("stage 2 milliseconds");
    assertThat(Outputs.of(folder.resolve("different"))).hasSize(4);
  }

  @Test
  void anEmptyTableStillHasItsAggregate() throws Exception {
    Pipeline counts =
        in -> in.lines().filter(String::isEmpty).distinct().aggregate(count()).write(TEXT);

    run(counts, List.of("a"), "out", Map.of());

    assertThat(Outputs.lines(folder.resolve("out"))).containsExactly("0");
  }

  @Test
  void aLaterStagesFailureNamesItsOwnLine() {
    int line = new Throwable().getStackTrace()[0].getLineNumber() + 1;
    Pipeline parses = in -> counted(in.lines()).map(Integer::parseInt).write(TEXT);

    assertThatThrownBy(() -> run(parses, List.of("a"), "out", Map.of()))
        .hasMessageContaining("SmallStagesTest.java:" + line)
        .hasMessageContaining("a=1");
  }
}
