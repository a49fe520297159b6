package dev.troupe.mapreduce.streaming;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.mapreduce.api.Parameters;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands, lines and key fields, by examples and against plain models on seeded input. */
class StreamFormatsTest {
  private static final int CASES = 5_000;

  private final SplittableRandom random = new SplittableRandom(33);

  private String text(String alphabet, int longest) {
    return random
        .ints(random.nextInt(longest + 1), 0, alphabet.length())
        .mapToObj(i -> alphabet.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  @Test
  void aCommandIsSplitAsByHadoop() {
    assertThat(CommandWords.of("  awk -F'\\t'  \"it's\" '' a\\ b | 'open \"end"))
        .containsExactly("awk", "-F", "\\t", "it's", "a\\", "b", "|", "open \"end");
  }

  @Test
  void quotedWordsComeBack() {
    for (int i = 0; i < CASES; i++) {
      List<String> words = List.of("x" + text("a \"\\\n", 5), "y" + text("a '\\\n", 5));
      assertThat(
              CommandWords.of("'" + words.get(0) + "'" + text(" ", 2) + '"' + words.get(1) + '"'))
          .isEqualTo(words);
    }
  }

  @Test
  void linesDoNotDependOnThePieces() throws InterruptedException {
    for (int i = 0; i < CASES; i++) {
      List<String> lines = new ArrayList<>();
      LineSplitter splitter = new LineSplitter(line -> lines.add(new String(line, ISO_8859_1)));
      StringBuilder whole = new StringBuilder();
      for (int piece = 0; piece < 5; piece++) {
        String next = text("a\377\r\n", 4);
        whole.append(next);
        splitter.accept(bytes(next));
      }
      splitter.flush();
      assertThat(lines).isEqualTo(whole.toString().lines().toList());
    }
  }

  @Test
  void aKeyIsTheFirstFields() {
    for (int i = 0; i < CASES; i++) {
      String line = text("a::", 10);
      int count = random.nextInt(1, 4);
      String[] fields = line.split("::", count + 1);
      String value = fields.length > count ? fields[count] : "";
      String key = String.join("::", Arrays.copyOf(fields, Math.min(count, fields.length)));
      List<byte[]> pair = new ArrayList<>();
      new PairFormat(bytes("::"), count).split(bytes(line), (k, v) -> pair.addAll(List.of(k, v)));
      assertThat(pair).containsExactly(bytes(key), bytes(value));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-k2|cde:f",
        "-k 2,2|cde",
        "-k1.2,2.1|b:c",
        "-k2.2,2.0|de",
        "-k2,9|cde:f",
        "-k2,1|''",
        "-k1.4,3.9|cde:f",
        "-k4|",
        "-k3.2|",
        "-r|ab:cde:f"
      })
  void anOptionNamesAPartOfTheKey(String option, String part) {
    assertThat(KeyField.parse("p", option).get(0).cut(bytes("ab:cde:f"), bytes(":")))
        .isEqualTo(part == null ? null : bytes(part));
  }

  @Test
  void loneLettersHoldForPartsWithoutTheirOwn() {
    assertThat(KeyField.parse("p", " -k1n,1 -r -k2 "))
        .containsExactly(
            new KeyField(1, 1, 1, 0, true, false), new KeyField(2, 1, 0, 0, false, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"k1", "-k", "-k0", "-k1,", "-k1x", "-k1 -t", "-k99999999999"})
  void aWrongOptionIsNamed(String options) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> KeyField.parse("the.parameter", options))
        .withMessageContaining("the.parameter");
  }

  @ParameterizedTest
  @CsvSource({"'',''", "r,n", "n,r", "nr,nr"})
  void encodedKeysHaveTheComparatorsOrder(String first, String second) {
    KeyOrder order =
        new KeyOrder(
            new StreamSettings(
                new Parameters(
                    Map.of(
                        StreamSettings.COMPARATOR,
                        "KeyFieldBasedComparator",
                        StreamSettings.COMPARATOR_OPTIONS,
                        "-k2,2" + first + " -k1,1" + second))));
    Comparator<String> model = byField(1, first).thenComparing(byField(0, second));
    for (int i = 0; i < CASES; i++) {
      String one = text("0019-.\t\t\0\377", 7);
      String other = text("0019-.\t\t\0\377", 7);
      byte[] encoded = order.encode(bytes(one));
      int found = Integer.signum(Arrays.compareUnsigned(encoded, order.encode(bytes(other))));
      int expected = Integer.signum(model.compare(one, other));
      assertThat(order.decode(encoded)).isEqualTo(bytes(one));
      assertThat(expected == 0 ? (found == 0) == one.equals(other) : found == expected)
          .as("'%s' and '%s'", one, other)
          .isTrue();
    }
  }

  private static Comparator<String> byField(int index, String letters) {
    Comparator<String> present =
        letters.contains("n")
            ? Comparator.comparing(StreamFormatsTest::number)
            : Comparator.naturalOrder();
    Comparator<String> order =
        Comparator.comparing(key -> field(key, index), Comparator.nullsFirst(present));
    return letters.contains("r") ? order.reversed() : order;
  }

  /** An empty field at the key's end counts as missing. */
  private static String field(String key, int index) {
    String[] fields = key.split("\t", -1);
    boolean missing =
        index >= fields.length || (index == fields.length - 1 && fields[index].isEmpty());
    return missing ? null : fields[index];
  }

  private static BigDecimal number(String field) {
    Matcher number = Pattern.compile("(-?)(\\d*)\\.?(\\d*)").matcher(field);
    assertThat(number.lookingAt()).isTrue();
    return new BigDecimal(number.group(1) + "0" + number.group(2) + "." + number.group(3) + "0");
  }
}
