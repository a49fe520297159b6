package dev.troupe.mapreduce.task.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line is in one split, whole, wherever the splits are cut. */
class TextSplitTest {

  private static final int MAX = 100;

  private final BadInput strict = new BadInput("/in/file", false);

  /** What a worker would bring to the local disk, in pieces of this size. */
  private static byte[] cut(byte[] file, SplitCut cut, int piece) {
    ByteArrayOutputStream local = new ByteArrayOutputStream();
    int at = (int) cut.from();
    while (!cut.isComplete() && at < file.length) {
      int length = Math.min(piece, file.length - at);
      local.write(file, at, cut.take(file, at, length));
      at += length;
    }
    return local.toByteArray();
  }

  private static TextEncoding encoding(byte[] file, Map<String, String> parameters) {
    byte[] head = Arrays.copyOf(file, Math.min(SplitCut.HEAD, file.length));
    return TextEncoding.of(head, new Parameters(parameters));
  }

  private static List<String> lines(
      byte[] file, int splitBytes, int piece, Map<String, String> parameters, BadInput bad) {
    TextEncoding encoding = encoding(file, parameters);
    List<String> lines = new ArrayList<>();
    long bytesRead = 0;
    for (int start = 0; start < file.length; start += splitBytes) {
      Split split =
          new Split("/in/file", start, Math.min(file.length, start + splitBytes), file.length);
      byte[] local = cut(file, new LineCut(split, encoding, MAX), piece);
      LineReader reader =
          new LineReader(new ByteArrayInputStream(local), split, encoding, MAX, bad, true);
      while (reader.next()) {
        lines.add(reader.value());
        assertThat(reader.key()).isBetween(start - 3L, split.end() - 1);
      }
      bytesRead += reader.bytesRead();
    }
    assertThat(bytesRead).as("each byte is counted once").isEqualTo(file.length);
    return lines;
  }

  private List<String> lines(byte[] file, int splitBytes, int piece) {
    return lines(file, splitBytes, piece, Map.of(), strict);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "one\ntwo\n\nfour\n",
        "no end",
        "dos\r\nlines\r\n",
        "a carriage\rreturn within\nand at the end\r",
        "\n\n",
        "\r\r\n\n\r",
        "a line that is longer than several of the splits\nß€😀\nend",
      })
  void eachLineIsReadOnce(String text) {
    List<String> expected = new ArrayList<>(List.of(text.split("\r\n|\r|\n", -1)));
    if (text.endsWith("\n") || text.endsWith("\r")) {
      expected.remove(expected.size() - 1);
    }
    for (String mark : List.of("", "\ufeff")) {
      for (Charset charset :
          List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
        if (mark.isEmpty() && !charset.equals(StandardCharsets.UTF_8)) {
          continue; // Nothing would say what it is.
        }
        byte[] file = (mark + text).getBytes(charset);
        for (int splitBytes = 1; splitBytes <= file.length; splitBytes++) {
          for (int piece : new int[] {1, 3, 1_000}) {
            assertThat(lines(file, splitBytes, piece))
                .as("%s, splits of %d, pieces of %d", charset, splitBytes, piece)
                .isEqualTo(expected);
          }
        }
      }
    }
  }

  @Test
  void aCutThatSkipsGivesTheSameLines() {
    Random random = new Random(1);
    for (int round = 0; round < 3_000; round++) {
      StringBuilder text = new StringBuilder("abcd");
      for (int line = random.nextInt(8); line > 0; line--) {
        text.append(List.of("\n", "\r", "\r\n").get(random.nextInt(3)));
        text.append("x".repeat(random.nextInt(random.nextBoolean() ? 3 : 2 * MAX)));
      }
      byte[] file = text.toString().getBytes(StandardCharsets.UTF_8);
      int start = random.nextInt(file.length);
      Split split = new Split("f", start, random.nextInt(start, file.length) + 1, file.length);
      int skipped = random.nextInt(start, (int) split.end());
      SplitCut skipping = new LineCut(split, encoding(file, Map.of()), MAX);
      assertThat(skipping.skipTo(skipped)).isTrue();
      int end = skipped + skipping.take(file, skipped, file.length - skipped);

      byte[] seen = cut(file, new LineCut(split, encoding(file, Map.of()), MAX), 7);
      assertThat(linesAndSkips(Arrays.copyOfRange(file, (int) skipping.from(), end), split))
          .as("round %d", round)
          .isEqualTo(linesAndSkips(seen, split));
    }
  }

  private static List<String> linesAndSkips(byte[] local, Split split) {
    BadInput lenient = new BadInput("f", true);
    TextEncoding utf8 = encoding(new byte[0], Map.of());
    LineReader reader =
        new LineReader(new ByteArrayInputStream(local), split, utf8, MAX, lenient, true);
    List<String> lines = new ArrayList<>();
    while (reader.next()) {
      lines.add(reader.key() + " " + reader.value());
    }
    lines.add(lenient.skipped() + " skipped");
    return lines;
  }

  @Test
  void aSplitTakesNoMoreThanItsLines() {
    byte[] file = "12345\n789\nbcdef\nh".getBytes(StandardCharsets.UTF_8);
    SplitCut cut = new LineCut(new Split("f", 6, 12, file.length), encoding(file, Map.of()), MAX);
    assertThat(new String(cut(file, cut, 100), StandardCharsets.UTF_8)).isEqualTo("\n789\nbcdef\n");
    SplitCut within = new LineCut(new Split("f", 1, 4, file.length), encoding(file, Map.of()), MAX);
    assertThat(cut(file, within, 100)).hasSize(4);
  }

  @Test
  void aFileOfNothingButAMarkHasNoLines() {
    byte[] file = "\ufeff".getBytes(StandardCharsets.UTF_8);
    assertThat(lines(file, 10, 10)).isEmpty();
  }

  @Test
  void utf32IsReadByItsMark() {
    for (String charset : List.of("UTF-32LE", "UTF-32BE")) {
      byte[] file = "\ufeffone\r\n\u00df\ud83d\ude00\n".getBytes(Charset.forName(charset));
      for (int splitBytes = 1; splitBytes < 10; splitBytes++) {
        assertThat(lines(file, splitBytes, 3)).containsExactly("one", "\u00df\ud83d\ude00");
      }
    }
  }

  @Test
  void utf16IsKnownByItsZerosToo() {
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      assertThat(lines("one\r\ntwo".getBytes(charset), 5, 10)).containsExactly("one", "two");
    }
    byte[] zeros = "a\0\0b\n".getBytes(StandardCharsets.UTF_8);
    assertThat(lines(zeros, 100, 100)).containsExactly("a\0\0b");
  }

  @Test
  void bytesThatAreNoTextAreRefusedWithPlaceAndOption() {
    byte[] file = "fine\nna\u00efve\n".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> lines(file, 100, 100))
        .isInstanceOf(FaultException.class)
        .hasMessageContaining("/in/file, at byte 5, line 2:")
        .hasMessageContaining("-D input.malformed=replace")
        .hasMessageContaining("-D input.encoding=");
    assertThat(lines(file, 3, 100, Map.of("input.encoding", "ISO-8859-1"), strict))
        .containsExactly("fine", "na\u00efve");
  }

  @Test
  void badLinesAreCountedWhereTheJobSkips() {
    BadInput lenient = new BadInput("/in/file", true);
    byte[] file =
        ("a\n\u00ef\n" + "x".repeat(MAX + 1) + "\nb\n" + "y".repeat(3 * MAX))
            .getBytes(StandardCharsets.ISO_8859_1);
    assertThat(lines(file, 50, 7, Map.of(), lenient)).containsExactly("a", "b");
    assertThat(lenient.skipped()).isEqualTo(3);
  }

  @Test
  void theCharacterForBadBytesMayStandInTheText() {
    byte[] file = "a \ufffd b".getBytes(StandardCharsets.UTF_8);
    assertThat(lines(file, 100, 100)).containsExactly("a \ufffd b");
  }

  @Test
  void ofALineWithoutEndOnlyTheBeginningIsTaken() {
    byte[] file = new byte[1_000_000];
    Arrays.fill(file, (byte) 'x');
    TextEncoding encoding = encoding(file, Map.of());
    SplitCut cut = new LineCut(new Split("f", 0, 10, file.length), encoding, MAX);
    assertThat(cut(file, cut, 10_000)).hasSizeLessThan(2 * MAX);
    assertThatThrownBy(() -> lines(file, 10, 100))
        .hasMessageContaining("a line of more than 100 bytes")
        .hasMessageContaining("-D record.max-bytes=N");
  }

  @Test
  void encodingsThatCannotBeReadAreRefused() {
    assertThatThrownBy(() -> encoding(new byte[0], Map.of("input.encoding", "klingon")))
        .hasMessageContaining("klingon");
    assertThatThrownBy(() -> encoding(new byte[0], Map.of("input.encoding", "IBM037")))
        .hasMessageContaining("ends of lines");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aMarkWinsOverTheJobsEncoding(String charset) {
    byte[] file = "\ufeffone\nna\u00efve".getBytes(Charset.forName(charset));
    assertThat(lines(file, 5, 3, Map.of("input.encoding", "ISO-8859-1"), strict))
        .containsExactly("one", "na\u00efve");
  }
}
