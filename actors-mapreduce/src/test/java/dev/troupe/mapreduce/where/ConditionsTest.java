package dev.troupe.mapreduce.where;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Conditions choose the values that their ranks in a column's order predict. */
class ConditionsTest {
  private static final List<String> NAMES =
      List.of("day", "a b", "x>", "day is null", "größe<=", "d");

  /** A type, and its values in their order, which is not that of their texts. */
  private record Type(Kind kind, IntFunction<Object> value) {}

  private static final List<Type> TYPES =
      List.of(
          new Type(Kind.LONG, rank -> 7L * rank - 20),
          new Type(Kind.DECIMAL, rank -> BigDecimal.valueOf(350L * rank - 900, 2)),
          new Type(Kind.DOUBLE, rank -> 3.5 * rank - 7),
          new Type(Kind.DATE, rank -> LocalDate.of(2026, 12, 29).plusDays(rank)),
          new Type(Kind.INSTANT, rank -> Instant.EPOCH.plusMillis(500L * rank)),
          new Type(
              Kind.STRING,
              List.of("1.1", "1.10", "10", "9", "a=b", "null", "\uFFFD", "\uD83D\uDE00")::get),
          new Type(Kind.UNKNOWN, rank -> String.valueOf(3 * rank)));

  private static Conditions of(Column column, String... texts) {
    return new Conditions(
        Stream.of(texts)
            .map(text -> Comparison.parse(text, List.of(column.name(), "da"), "no column"))
            .toList(),
        List.of(column),
        Map.of());
  }

  @Test
  void conditionsAndTheirFilterKeepWhatTheRanksSay() {
    for (int seed = 0; seed < 10_000; seed++) {
      Random random = new Random(seed * 7919L);
      Type type = TYPES.get(random.nextInt(TYPES.size()));
      String name = NAMES.get(random.nextInt(NAMES.size()));
      boolean alternatives = random.nextBoolean();
      Predicate<Integer> expected = rank -> !alternatives;
      List<String> texts = new ArrayList<>();
      for (int i = random.nextInt(3); i >= 0; i--) {
        List<String> signs =
            alternatives
                ? List.of("=", "=", "is null")
                : List.of("<", "<=", ">", ">=", "!=", "<>", "IS NOT NULL");
        String sign = signs.get(random.nextInt(signs.size()));
        int bound = random.nextInt(8);
        String gap = random.nextBoolean() ? " " : "";
        texts.add(
            name + (sign.length() > 2 ? " " + sign : gap + sign + gap + type.value().apply(bound)));
        Predicate<Integer> one =
            rank -> rank == null ? sign.equals("is null") : holds(sign, rank - bound);
        expected = alternatives ? expected.or(one) : expected.and(one);
      }
      Column column =
          type.kind() == Kind.DECIMAL ? Column.decimal(name, 9, 2) : Column.of(name, type.kind());
      Conditions conditions = of(column, texts.toArray(String[]::new));

      for (Integer rank : Arrays.asList(null, 0, 1, 2, 3, 4, 5, 6, 7)) {
        Object value = rank == null ? null : type.value().apply(rank);
        boolean passes = expected.test(rank);
        assertThat(
                List.of(
                    conditions.test(Arrays.asList(value)),
                    conditions.test(Arrays.asList(value == null ? null : value.toString()))))
            .as("seed %s: %s of %s", seed, texts, value)
            .containsOnly(passes);
        if (passes) {
          assertThat(conditions.filter(any -> true).terms())
              .as("seed %s", seed)
              .allMatch(term -> term.holds(value));
        }
      }
    }
  }

  private static boolean holds(String sign, int order) {
    return sign.equals("IS NOT NULL")
        || (sign.equals("!=")
            ? order != 0
            : sign.contains(order < 0 ? "<" : order > 0 ? ">" : "="));
  }

  @Test
  void theTextAfterAnEqualsSignIsTakenAsItIs() {
    for (String value : List.of("", " x ", ">5", "'x'", "a and b=c", "x is null")) {
      assertThat(of(Column.of("s", Kind.STRING), "s=" + value).test(List.of(value))).isTrue();
    }
  }

  @Test
  void whatCouldTakeTheWrongRowsIsRefused() {
    Column text = Column.of("s", Kind.STRING);
    for (String doubtful : List.of("s>=", "s != 'north'", "s>a and s<b", "s<a or s is null")) {
      assertThatThrownBy(() -> of(text, doubtful))
          .hasMessageContaining("one value, without quotes");
    }
    assertThatThrownBy(() -> of(text, "s is null", "s<b")).hasMessageContaining("either or both");
    assertThatThrownBy(() -> of(text, "S<1")).hasMessageContaining("no column 'S'");
    assertThatThrownBy(() -> of(text, "s")).hasMessageContaining("--where takes");
    assertThatThrownBy(() -> of(Column.of("n", Kind.LONG), "n<x")).hasMessageContaining("column n");
    assertThatThrownBy(() -> of(Column.of("n", Kind.UNKNOWN), "n<5").test(List.of("x")))
        .hasMessageContaining("cannot compare");
  }
}
