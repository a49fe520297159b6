package dev.troupe.mapreduce.task.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Split;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random text has the lines that the JDK finds in it, for every size of the splits. */
class LineReaderTest {

  private static final Parameters REPLACE = new Parameters(Map.of("input.malformed", "replace"));

  /** In UTF-16 and UTF-32, the last three have the bytes of CR and LF within them. */
  private static final List<String> PARTS =
      List.of("\n", "\r", "\r\n", "a", "\t", "nine byte", "é", "😀", "\u0d0a", "\u0a0d", "\u010d");

  private final Random random = new Random(1);

  private List<String> lines(byte[] file, int splitBytes, int max, BadInput bad) {
    TextEncoding encoding = TextEncoding.of(Arrays.copyOf(file, Math.min(4, file.length)), REPLACE);
    List<String> lines = new ArrayList<>();
    for (int start = 0; start < file.length; start += splitBytes) {
      Split split = new Split("/f", start, Math.min(file.length, start + splitBytes), file.length);
      LineCut cut = new LineCut(split, encoding, max);
      try (Lines reader =
          new LineReader(SplitText.of(file, cut, random), split, encoding, max, bad, true)) {
        while (reader.next()) {
          assertThat(bytes(reader)).isEqualTo(reader.value().getBytes(UTF_8));
          lines.add(reader.value());
        }
      }
    }
    return lines;
  }

  private static byte[] bytes(Lines line) {
    return Arrays.copyOfRange(line.array(), line.offset(), line.offset() + line.length());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void linesEndWithLfCrOrCrlfAndLongOnesAreSkippedOnce(String name) {
    Charset charset = Charset.forName(name);
    for (int round = 0; round < 60; round++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(25), 0, PARTS.size()).forEach(i -> text.append(PARTS.get(i)));
      byte[] file = ("\ufeff" + text).getBytes(charset);
      int max = round % 2 == 0 ? 1_000 : 1 + random.nextInt(30);
      List<String> all = text.toString().lines().toList();
      List<String> wanted =
          all.stream().filter(line -> line.getBytes(charset).length <= max).toList();
      for (int splitBytes = 1; splitBytes <= file.length; splitBytes++) {
        BadInput bad = new BadInput("/f", true);
        assertThat(lines(file, splitBytes, max, bad))
            .as("round %d, splits of %d", round, splitBytes)
            .isEqualTo(wanted);
        assertThat(bad.skipped()).isEqualTo(all.size() - wanted.size());
      }
    }
  }

  @Test
  void linesMayBeLongerThanTheBuffer() {
    List<String> wanted = List.of("a".repeat(300_000), "", "é".repeat(300_000), "b");
    byte[] file = String.join("\r\n", wanted).getBytes(UTF_8);
    for (int splitBytes : new int[] {100_000, 300_001, file.length}) {
      assertThat(lines(file, splitBytes, 600_000, new BadInput("/f", false))).isEqualTo(wanted);
    }
  }

  @Test
  void badBytesAreReplacedAsByTheJdkAndTheirLinesCounted() {
    byte[] choice = "\n\raz\u0080\u00bf\u00c3\u00a9\u00e2\u00ed\u00f0\u009f".getBytes(ISO_8859_1);
    for (int round = 0; round < 100; round++) {
      byte[] file = new byte[40];
      for (int i = 0; i < file.length; i++) {
        file[i] = choice[random.nextInt(choice.length)];
      }
      List<String> wanted = new String(file, UTF_8).lines().toList();
      long replaced = wanted.stream().filter(line -> line.contains("\ufffd")).count();
      for (int splitBytes = 1; splitBytes <= file.length; splitBytes++) {
        BadInput bad = new BadInput("/f", false);
        assertThat(lines(file, splitBytes, 100, bad)).isEqualTo(wanted);
        assertThat(bad.counters().getOrDefault(Counters.REPLACED_LINES, 0L)).isEqualTo(replaced);
      }
    }
  }

  @Test
  void validUtf8IsWhatTheJdkDecodesWithoutLoss() {
    int[] edges = {0x7f, 0x80, 0xbf, 0xc0};
    for (int firstTwo = 0x8000; firstTwo <= 0xffff; firstTwo++) {
      for (int rest = 0; rest < 16; rest++) {
        byte[] four = {
          (byte) (firstTwo >> 8), (byte) firstTwo, (byte) edges[rest / 4], (byte) edges[rest % 4]
        };
        for (int length = 1; length <= four.length; length++) {
          byte[] again = new String(four, 0, length, UTF_8).getBytes(UTF_8);
          if (Utf8Check.isValid(four, 0, length)
              != Arrays.equals(again, 0, again.length, four, 0, length)) {
            throw new AssertionError(length + " bytes of " + Arrays.toString(four));
          }
        }
      }
    }
  }

  @Test
  void aCallerMayKeepBadBytes() {
    byte[] file = {'a', (byte) 0xff, '\r', '\n'};
    BadInput bad = new BadInput("/f", false);
    TextEncoding encoding = TextEncoding.of(file, new Parameters(Map.of()));
    try (Lines reader =
        new LineReader(
            new ByteArrayInputStream(file), new Split("/f", 0, 4, 4), encoding, 9, bad, true)) {
      reader.keepMalformed();
      assertThat(reader.next()).isTrue();
      assertThat(bytes(reader)).containsExactly('a', 0xff);
    }
    assertThat(bad.counters()).isEmpty();
  }

  @Test
  void anUnknownChoiceIsRefused() {
    Parameters wrong = new Parameters(Map.of("input.malformed", "ignore"));
    assertThatThrownBy(() -> TextEncoding.of(new byte[0], wrong))
        .hasMessage("input.malformed must be fail or replace, not 'ignore'");
  }
}
