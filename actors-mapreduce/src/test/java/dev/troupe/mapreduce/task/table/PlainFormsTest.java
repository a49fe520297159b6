package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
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

  @Test
  void columnWatchFindsTheTypeAndSpellingsOfAllValues() {
    Random random = new Random(2);
    for (int i = 0; i < DRAWS / 50; i++) {
      Scalars source = SOURCES.get(random.nextInt(SOURCES.size()));
      int first = random.nextInt(PATTERNS.size());
      ColumnWatch watch = new ColumnWatch("c");
      Spellings ofAll = new Spellings();
      Column watched = Column.of("c", Kind.UNKNOWN);
      Column all = watched;
      for (int row = 0; row < 100; row++) {
        String text = draw(random, PATTERNS.get((first + random.nextInt(2)) % PATTERNS.size()));
        Column type = TypeInference.of("c", text, source);
        boolean isRefused = text.strip().equals("-0.0") && source.plainForms().point() == ',';
        if (!isRefused && (type.kind() != Kind.STRING || random.nextInt(50) == 0)) {
          ofAll.add(text, type.kind(), source);
          all = TypeInference.merge(all, type);
          watched = watch.add(text, source) ? TypeInference.merge(watched, type) : watched;
        }
      }
      assertThat(watched).isEqualTo(all);
      assertThat(watch.spellings().toPlain()).isEqualTo(ofAll.toPlain());
    }
  }

  @Test
  void timesAreWrittenAsTheFormatterOfTheJdkWritesThem() {
    for (String time :
        List.of("00:00", "10:20:30", "10:00:00.5", "01:02:03.000000010", "23:59:59.0012")) {
      for (String date : List.of("0987-06-05", "2026-12-31", "-0001-01-01", "+10000-01-01")) {
        LocalDateTime value = LocalDateTime.parse(date + "T" + time);
        Instant instant = value.toInstant(ZoneOffset.UTC);
        assertThat(PlainText.json(List.of(value.toLocalDate(), instant)))
            .isEqualTo("[\"%s\",\"%s\"]", date, instant);
        assertThat(PlainText.of(value))
            .isEqualTo(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(value));
      }
    }
  }

  @Test
  void numbersAndTimesAsBytesAreThoseOfTheJdk() {
    Random random = new Random(3);
    for (int i = 0; i < DRAWS; i++) {
      long whole = random.nextLong() >> random.nextInt(Long.SIZE);
      BigDecimal decimal = BigDecimal.valueOf(whole / 10, random.nextInt(19));
      int unit = (int) Math.pow(10, random.nextInt(10));
      int nanos = random.nextInt(1_000_000_000) / unit * unit;
      Instant instant = Instant.ofEpochSecond(whole % 49_000_000_000L, nanos);
      LocalDateTime local = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
      ByteSink out = new ByteSink(4 * AsciiForms.MAX_BYTES);

      assertThat(
              AsciiForms.writeNumber(whole, out)
                  && AsciiForms.writeNumber(decimal, out)
                  && AsciiForms.writeTime(instant, out)
                  && AsciiForms.writeTime(local, out))
          .isTrue();
      assertThat(out.toBytes())
          .asString(US_ASCII)
          .isEqualTo(
              whole
                  + decimal.toPlainString()
                  + instant
                  + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local));
    }
  }

  private static String draw(Random random, String pattern) {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < pattern.length(); at++) {
      char letter = pattern.charAt(at);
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
