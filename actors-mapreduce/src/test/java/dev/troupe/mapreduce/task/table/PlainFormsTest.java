package dev.troupe.mapreduce.task.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** {@code -Dforms.draws=N} draws more texts. */
class PlainFormsTest {

  private static final int DRAWS = Integer.getInteger("forms.draws", 20_000);

  /** A 9 stands for any digit, and # for up to twenty. */
  private static final List<String> PATTERNS =
      List.of(
          ("#|-#|#.#|-#.#|#,#|9.999|0.0#|#.#0|-0.0|true|False||9999-09-29|2099-19-39|19:39:99"
                  + "|29:09:09.#|2099-02-29 19:09:09|9999-10-19T00:00:00|1999-09-09T19:59:09.#"
                  + "|2099-09-19T19:09:09Z|2099-09-19 19:09:09.999+19:30|2099-09-19T19:09:09-09:99")
              .split("\\|", -1));

  private static final List<Scalars> SOURCES =
      List.of(
          new Scalars(new Parameters(Map.of()), Rows.Syntax.CSV),
          new Scalars(new Parameters(Map.of()), Rows.Syntax.CSV_WITHOUT_COMMAS),
          new Scalars(new Parameters(Map.of("input.decimal", "comma")), Rows.Syntax.CSV),
          new Scalars(
              new Parameters(Map.of("input.decimal", "point")), Rows.Syntax.CSV_WITHOUT_COMMAS),
          new Scalars(new Parameters(Map.of("input.date-format", "yyyy-dd-MM")), Rows.Syntax.CSV));

  @Test
  void plainFormHasTheValueThatTheGeneralParsersGive() {
    Random random = new Random(1);
    Map<Kind, Integer> read = new EnumMap<>(Kind.class);
    for (int i = 0; i < DRAWS; i++) {
      String text = draw(random, PATTERNS.get(random.nextInt(PATTERNS.size())));
      Scalars source = SOURCES.get(random.nextInt(SOURCES.size()));
      for (Kind kind : Kind.values()) {
        Object quick = source.plainForms().value(kind, text);
        if (quick != null) {
          read.merge(kind, 1, Integer::sum);
          assertThat(quick).as(text).isEqualTo(source.convertAnyForm(text, kind));
        }
      }
    }
    assertThat(read).hasSize(10).allSatisfy((kind, times) -> assertThat(times).isGreaterThan(50));
  }

  private static String draw(Random random, String pattern) {
    StringBuilder text = new StringBuilder();
    for (char letter : pattern.toCharArray()) {
      int digits = letter == '#' ? 1 + random.nextInt(random.nextBoolean() ? 3 : 20) : 1;
      for (int i = 0; i < digits; i++) {
        int digit = random.nextInt(4) == 0 ? 0 : random.nextInt(10);
        text.append(letter == '#' || letter == '9' ? (char) ('0' + digit) : letter);
      }
    }
    if (random.nextInt(4) == 0) {
      int at = random.nextInt(text.length() + 1);
      char other = "0-+.,:eETZ /é٣".charAt(random.nextInt(14));
      text.replace(at, at + random.nextInt(2), random.nextInt(4) == 0 ? "" : "" + other);
    }
    return text.toString();
  }
}
