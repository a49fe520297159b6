package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.DELTA;
import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Condition.below;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.input.InputWarnings;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that a likely slip is told with the user's line, and that right programs are spared. */
class SlipsTest {

  record Sale(String shop, String day) {}

  record Stock(String day, String shop) {}

  record Key(String one, String other) {}

  record Misspelled(String shop, Optional<BigDecimal> totl) {}

  record Spelled(String shop, Optional<BigDecimal> total, Optional<String> day) {}

  record Address(Optional<String> zpi) {}

  record Nested(List<Address> addresses) {}

  record Event(Instant at) {}

  @TempDir Path folder;

  private int runs;

  private static List<String> warningsOf(Pipeline pipeline) {
    return Inputs.plan(pipeline, 1, new Parameters(Map.of())).warnings();
  }

  /** Also checks that the summary has them, for a run that nobody has watched. */
  private List<String> warningsOn(String text, Pipeline pipeline) throws Exception {
    Path input = Files.createDirectories(folder.resolve("in-" + ++runs + "/day=1"));
    Files.writeString(input.resolve("file"), text);
    List<String> told = new ArrayList<>();
    try (JobLoader loader = JobLoader.of(getClass().getClassLoader()).warningsTo(told::add)) {
      var end =
          LocalRunner.toEnd(
              pipeline, List.of(input.toString()), folder + "/out-" + runs, Map.of(), loader);
      assertThat(InputWarnings.of(end.counters())).isEqualTo(told);
    }
    return told;
  }

  private static void assertOne(List<String> warnings, String code, String... words) {
    assertThat(warnings).singleElement().asString().contains(words);
    assertThat(SourceLines.named(warnings.get(0))).contains(code);
  }

  @Test
  void anOptionalWithoutAColumn() throws Exception {
    String json = "{\"shop\": \"a\", \"total\": 1}\n";
    for (String text : List.of("shop,total\na,1\n", json, json.repeat(10_000))) {
      assertOne(
          warningsOn(text, in -> in.read(Misspelled.class).write(CSV)),
          "Misspelled.class",
          "no column totl",
          "did you mean total?");
      assertThat(warningsOn(text, in -> in.read(Spelled.class).write(CSV))).isEmpty();
    }
    assertOne(
        warningsOn("{\"addresses\": [{\"zip\": \"1\"}]}", in -> in.read(Nested.class).write(CSV)),
        "Nested.class",
        "no column addresses.zpi");
    assertOne(
        warningsOn("shop\na\n", in -> in.read(Spelled.class).write(CSV)),
        "Spelled",
        "no column total");
  }

  @Test
  void aRareFieldOfJsonIsNoSlip() throws Exception {
    String text = "{\"shop\": \"a\"}\n".repeat(2_000) + "{\"shop\": \"a\", \"total\": 1}";
    assertThat(warningsOn(text, in -> in.read(Spelled.class).write(CSV))).isEmpty();
  }

  @Test
  void keysOfAJoinInAnotherOrder() {
    Pipeline byNames =
        in ->
            in.read(Sale.class)
                .join(in.read(Stock.class), sale -> sale, stock -> stock, (a, b) -> a)
                .write(CSV);
    assertOne(warningsOf(byNames), ".join(", "compares [shop, day] with [day, shop]");
    Pipeline byArguments =
        in ->
            in.read(Sale.class)
                .leftJoin(
                    in.read(Stock.class),
                    s -> new Key(s.shop, s.day),
                    s -> new Key(s.day(), s.shop()),
                    (a, b) -> a)
                .write(CSV);
    assertOne(warningsOf(byArguments), ".leftJoin(", "compares [shop, day] with [day, shop]");
    Pipeline right =
        in ->
            in.read(Sale.class)
                .join(in.read(Stock.class), sale -> sale, s -> new Key(s.shop, s.day), (a, b) -> a)
                .write(CSV);
    assertThat(warningsOf(right)).isEmpty();
  }

  @Test
  @SuppressWarnings("CheckReturnValue") // That is the slip.
  void aResultThatIsThrownAwayIsRefused() {
    Pipeline writesTwice =
        in -> {
          in.lines().distinct().write(CSV);
          return in.lines().write(TEXT);
        };
    assertThatThrownBy(() -> warningsOf(writesTwice))
        .hasMessageContaining("only the one output")
        .satisfies(e -> assertThat(SourceLines.named(e.getMessage())).contains("write(CSV)"));
    Pipeline filtersInPlace =
        in -> {
          Table<String> lines = in.lines();
          lines.filter(String::isEmpty);
          return lines.write(TEXT);
        };
    assertThatThrownBy(() -> warningsOf(filtersInPlace))
        .hasMessageContaining("does not reach the output")
        .satisfies(e -> assertThat(SourceLines.named(e.getMessage())).contains("isEmpty"));
  }

  @Test
  void oneThatIsNotChosenGivesAWarning() {
    Pipeline chooses =
        in -> {
          Output table = in.lines().write(CSV);
          Output text = in.lines().broadcast().write(TEXT);
          return in.parameters().asMap().isEmpty() ? text : table;
        };
    assertOne(warningsOf(chooses), "Output table", "nothing is written here");
  }

  @Test
  void aClockThatMayBringNanosecondsIntoParquet() {
    Instant now = Instant.ofEpochSecond(1, 1);
    assertOne(
        warningsOf(in -> in.lines().map(line -> new Event(now)).write(PARQUET)),
        "Event(now)",
        "truncatedTo");
    assertOne(
        warningsOf(in -> in.lines().map(line -> new Event(Instant.now())).write(DELTA)),
        "Instant.now()",
        "nanoseconds");
    for (Pipeline right :
        List.<Pipeline>of(
            in -> in.lines().map(line -> new Event(now)).write(CSV),
            in -> in.lines().map(line -> now.truncatedTo(ChronoUnit.MICROS)).write(PARQUET),
            in -> in.read(Event.class).filter(event -> event.at.isBefore(now)).write(PARQUET),
            in -> in.read(Event.class).where(Event::at, below(now)).write(PARQUET))) {
      assertThat(warningsOf(right)).isEmpty();
    }
  }
}
