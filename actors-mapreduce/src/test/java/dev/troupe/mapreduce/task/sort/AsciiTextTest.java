package dev.troupe.mapreduce.task.sort;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both ways to a text's letters give what a plain loop gives. */
class AsciiTextTest {

  /** The low byte of the last three is ASCII. */
  private static final String OTHERS = "\200éÿĀšक";

  @Test
  void seededTextsGiveTheirLettersOrAreRefused() {
    Random random = new Random(1);
    for (int round = 0; round < 20_000; round++) {
      String text = text(random);
      for (int from = 0; from < text.length(); from += Long.BYTES) {
        String part = text.substring(from, Math.min(text.length(), from + Long.BYTES));
        check(AsciiText.letters(text, from / Long.BYTES), part);
        check(AsciiText.byCharAt(text, from), part);
      }
    }
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(1, 26); left > 0; left--) {
      text.append(
          random.nextInt(20) == 0
              ? OTHERS.charAt(random.nextInt(OTHERS.length()))
              : (char) random.nextInt(0x80));
    }
    return text.toString();
  }

  private static void check(long letters, String part) {
    boolean ascii = part.chars().allMatch(letter -> letter < 0x80);
    assertThat(AsciiText.isAscii(letters)).as(part).isEqualTo(ascii);
    if (ascii) {
      long expected = 0;
      for (int i = 0; i < part.length(); i++) {
        expected |= (long) part.charAt(i) << (8 * i);
      }
      assertThat(letters).as(part).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "a, -1", "a, 1", "eight___, 1", "šššššššš, 1"})
  void nothingOutsideTheTextIsRead(String text, int group) {
    assertThatThrownBy(() -> AsciiText.letters(text, group))
        .isInstanceOf(IndexOutOfBoundsException.class);
  }

  /** Without it all results would stay right, and only a benchmark would tell. */
  @Test
  @EnabledForJreRange(max = JRE.JAVA_21)
  @EnabledOnOs(architectures = {"amd64", "x86_64", "aarch64"})
  void theUsualJvmPermitsTheDirectWay() {
    assertThat(AsciiText.isDirect()).isTrue();
  }
}
