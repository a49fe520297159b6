package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Shows that a likely slip is told with the user's line, and that right programs are spared. */
class SlipsTest {

  record Sale(String shop, String day) {}

  record Stock(String day, String shop) {}

  record Key(String one, String other) {}

  private static void review(Pipeline pipeline) {
    assertThat(Inputs.plan(pipeline, 1, new Parameters(Map.of()))).isNotNull();
  }

  private static void assertRefused(Pipeline pipeline, String code, String cause) {
    assertThatThrownBy(() -> review(pipeline))
        .hasMessageContaining(cause)
        .satisfies(e -> assertThat(SourceLines.named(e.getMessage())).contains(code));
  }

  @Test
  void keysOfAJoinInAnotherOrder() {
    Pipeline byNames =
        in ->
            in.read(Sale.class)
                .join(in.read(Stock.class), sale -> sale, stock -> stock, (a, b) -> a)
                .write(CSV);
    assertRefused(byNames, ".join(", "compare [shop, day] with [day, shop]");
    Pipeline byArguments =
        in ->
            in.read(Sale.class)
                .leftJoin(
                    in.read(Stock.class),
                    s -> new Key(s.shop, s.day),
                    s -> new Key(s.day(), s.shop()),
                    (a, b) -> a)
                .write(CSV);
    assertRefused(byArguments, ".leftJoin(", "compare [shop, day] with [day, shop]");
    Pipeline right =
        in ->
            in.read(Sale.class)
                .join(in.read(Stock.class), sale -> sale, s -> new Key(s.shop, s.day), (a, b) -> a)
                .write(CSV);
    review(right);
    assertRefused(
        in ->
            in.read(Sale.class)
                .semiJoin(
                    in.read(Stock.class), s -> s.shop + "/" + s.day, s -> s.day + "/" + s.shop)
                .write(CSV),
        ".semiJoin(",
        "compare [shop, day] with [day, shop]");
    List<Sale> sales = List.of(new Sale("a", "b"), new Sale("b", "a"), new Sale("a", "c"));
    Pipeline waysBack =
        in ->
            in.read(0, Sale.class)
                .semiJoin(
                    in.read(0, Sale.class),
                    sale -> sale,
                    s -> new Sale(/* shop= */ s.day, /* day= */ s.shop))
                .write(CSV);
    assertThat(InMemory.run(waysBack, sales)).hasSize(2);
    Pipeline ofOtherInput =
        in ->
            in.read(0, Sale.class)
                .semiJoin(
                    in.read(1, Sale.class),
                    sale -> sale,
                    s -> new Sale(/* shop= */ s.day, /* day= */ s.shop))
                .write(CSV);
    assertThatThrownBy(() -> InMemory.run(ofOtherInput, sales, sales))
        .hasMessageContaining("-D job.join-keys=by-position");
    assertThat(InMemory.run(ofOtherInput, Map.of("job.join-keys", "by-position"), sales, sales))
        .hasSize(2);
  }

  @Test
  @SuppressWarnings("CheckReturnValue") // That is the slip.
  void aResultThatIsThrownAwayIsRefused() {
    Pipeline writesTwice =
        in -> {
          in.lines().distinct().write(CSV);
          return in.lines().write(TEXT);
        };
    assertThatThrownBy(() -> review(writesTwice))
        .hasMessageContaining("only the one output")
        .satisfies(e -> assertThat(SourceLines.named(e.getMessage())).contains("write(CSV)"));
    Pipeline filtersInPlace =
        in -> {
          Table<String> lines = in.lines();
          lines.filter(String::isEmpty);
          return lines.write(TEXT);
        };
    assertThatThrownBy(() -> review(filtersInPlace))
        .hasMessageContaining("does not reach the output")
        .satisfies(e -> assertThat(SourceLines.named(e.getMessage())).contains("isEmpty"));
  }

  private static Output saved(Table<String> lines) {
    return lines.write(CSV);
  }

  @Test
  @SuppressWarnings({"CheckReturnValue", "UnusedVariable"}) // That is the slip.
  void soIsOneThatNoWayThroughTheCodeUses() {
    assertRefused(
        in -> {
          Table<String> lines = in.lines();
          Table<String> filled = lines.filter(line -> !line.isEmpty());
          return lines.write(TEXT);
        },
        "filled =",
        "does not reach the output");
    assertRefused(
        in -> {
          Table<String> chosen = in.lines().distinct();
          chosen = in.lines().map(String::strip);
          return chosen.write(TEXT);
        },
        "distinct()",
        "does not reach the output");
    assertRefused(
        in -> {
          saved(in.lines());
          return in.lines().write(TEXT);
        },
        "lines.write(CSV)",
        "nothing is written here");
  }

  @Test
  void aParameterMayChooseAmongSeveral() {
    review(
        in -> {
          Output table = in.lines().write(CSV);
          Output text = in.lines().broadcast().write(TEXT);
          return in.parameters().asMap().isEmpty() ? text : table;
        });
    review(
        in -> {
          Table<String> lines = in.lines().distinct();
          if (in.parameters().asMap().isEmpty()) {
            lines = in.lines();
          }
          return lines.write(TEXT);
        });
  }
}
