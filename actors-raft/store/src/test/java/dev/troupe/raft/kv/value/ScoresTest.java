package dev.troupe.raft.kv.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScoresTest {
  @ParameterizedTest
  @CsvSource({
    "1.0, 1",
    "0.1, 0.1",
    "-2.5e3, -2500",
    "0.30000000000000004, 0.30000000000000004",
    "1e17, 100000000000000000",
    "1e22, 1e+22",
    "1.5e-7, 1.5e-7",
    "5e-324, 5e-324",
    "-Infinity, -inf",
    "+inf, inf"
  })
  void printsAsRedisDoes(String given, String printed) {
    assertThat(Scores.text(Scores.parse(given.getBytes(UTF_8)))).isEqualTo(printed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " 1", "1 ", "1d", "nan", "1e999", "1e-999", ".", "1e", "--1"})
  void refuses(String text) {
    assertThat(Scores.parse(text.getBytes(UTF_8))).isNaN();
  }

  @Test
  void aShortDecimalKeepsItsDigits() {
    Random random = new Random(1);
    random
        .longs(20_000, 1, 1_000_000_000_000_000L)
        .mapToObj(
            digits ->
                BigDecimal.valueOf(digits, random.nextInt(7)).stripTrailingZeros().toPlainString())
        .forEach(text -> assertThat(Scores.text(Double.parseDouble(text))).isEqualTo(text));
  }

  @Test
  void eachDoubleReadsBackAsItself() {
    new Random(1)
        .longs(3_000)
        .mapToDouble(Double::longBitsToDouble)
        .filter(score -> !Double.isNaN(score))
        .forEach(
            score -> assertThat(Scores.parse(Scores.text(score).getBytes(UTF_8))).isEqualTo(score));
  }
}
