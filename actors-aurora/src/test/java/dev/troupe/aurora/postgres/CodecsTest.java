package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.aurora.postgres.values.Argument;
import dev.troupe.aurora.postgres.values.Parameters;
import dev.troupe.aurora.postgres.values.Reading;
import dev.troupe.aurora.postgres.values.TypeSettings;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.ByteConverter;

/** Statements, values, the rows of COPY and SCRAM, each by itself. */
class CodecsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          drop table if exists a, "b c"               | DROP TABLE     | DROP TABLE IF EXISTS a;DROP TABLE IF EXISTS "b c"
          truncate table a, main.b                    | TRUNCATE TABLE | DELETE FROM a;DELETE FROM main.b
          create table t(a) with (fillfactor=100)     | CREATE TABLE   | ~create table t(a) ~
          create table t(a default 'with (fillfactor=1)') | CREATE TABLE | create table t(a default 'with (fillfactor=1)')
          vacuum analyze t                            | VACUUM         | ANALYZE t
          alter table t add b                         | ALTER TABLE    | alter table t add b
          select $2, '$1', "$1", a$1 /* $1 */, $10    | SELECT         | select ?2, '$1', "$1", a$1 /* $1 */, ?10
          with n(i) as (select 1) delete from t       | DELETE         | with n(i) as (select 1) delete from t
          with replace as (select 1) select 2         | SELECT         | with replace as (select 1) select 2
          """)
  void statementsAreTranslatedOrLeftAlone(String sent, String tag, String run) {
    Command.Sql sql = (Command.Sql) Translation.of(sent);

    assertThat(sql.tag()).isEqualTo(tag);
    assertThat(String.join(";", sql.statements())).isEqualTo(run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"007", "+1", "1.", ".5", "0x1f", " 1", "True story"})
  void textThatNoProgramPrintsForANumberNeedsNoCast(String text) {
    var open = Signature.Parameter.of(SqlType.ANY);
    assertThat(new Reading(open, TypeSettings.PRINTED).untyped(text)).isEqualTo(Argument.of(text));
  }

  @Test
  void pgjdbcsBinaryDecimalsKeepTheirValue() {
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      BigInteger digits = BigInteger.valueOf(random.nextLong() >> random.nextInt(64));
      BigDecimal value = new BigDecimal(digits, random.nextBoolean() ? 0 : 1 + random.nextInt(30));

      Object kept = Parameters.decode(1700, true, ByteConverter.numeric(value));

      assertThat(new BigDecimal(kept.toString())).isEqualByComparingTo(value);
      assertThat(kept instanceof Number)
          .isEqualTo(value.scale() == 0 || value.stripTrailingZeros().precision() <= 15);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyReadsWhatWasWrittenHoweverItIsCut(boolean csv) {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      String lineEnd = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
      List<List<String>> rows =
          Stream.generate(() -> Stream.generate(() -> field(random)).limit(3).toList())
              .limit(5)
              .toList();
      String text =
          rows.stream()
              .map(row -> row.stream().map(it -> written(it, csv)).collect(Collectors.joining(",")))
              .collect(Collectors.joining(lineEnd, seed % 2 == 0 ? "\uFEFF" : "", ""));
      byte[] bytes = (text + (seed % 3 == 0 ? lineEnd : "")).getBytes(UTF_8);

      List<List<String>> read = new ArrayList<>();
      CopyRows reader =
          new CopyRows(new CopyRows.Format(csv, false, ',', csv ? "" : "\\N"), 1_000, read::add);
      int cut = random.nextInt(bytes.length);
      reader.add(bytes, 0, cut);
      reader.add(bytes, cut, bytes.length);
      reader.finish();

      assertThat(read).as("seed %s", seed).isEqualTo(rows);
    }
  }

  private static String field(Random random) {
    List<String> signs = List.of(",", "\"", "\\", "\n", "\r", "\t", "N", ".", "é", "𝄞", "7");
    return random.nextInt(5) == 0
        ? null
        : Stream.generate(() -> signs.get(random.nextInt(signs.size())))
            .limit(random.nextInt(5))
            .collect(Collectors.joining());
  }

  private static String written(String field, boolean csv) {
    if (field == null) {
      return csv ? "" : "\\N";
    }
    return csv
        ? '"' + field.replace("\"", "\"\"") + '"'
        : field
            .replace("\\", "\\\\")
            .replace(",", "\\,")
            .replace("\n", "\\n")
            .replace("\r", "\\015");
  }

  @Test
  void scramGivesTheExampleOfRfc7677() {
    Scram.Keys keys =
        Scram.Keys.of("pencil", Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ=="));
    String ours = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    String first = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
    String last =
        "c=biws,r=rOprNGfwEbeRWgbNEkqO" + ours + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";

    Scram scram = new Scram(first, keys.salt(), ours);
    assertThat(scram.proves(last, keys)).isTrue();
    assertThat(scram.serverFinal()).isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    assertThat(new Scram(first, keys.salt()).proves(last, keys))
        .as("the same proof a second time")
        .isFalse();
  }
}
