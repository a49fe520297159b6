package dev.troupe.mapreduce.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WordsTest {

  private static final Pattern WORD = Pattern.compile("\\p{L}{1,40}");

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    Words.of(text, words::add);
    return words;
  }

  @Test
  void wordsAreSequencesOfLettersInSmallLetters() {
    assertThat(words("The cat's 3 Mäuse; ΑΒΓ 漢字 x1y"))
        .containsExactly("the", "cat", "s", "mäuse", "αβγ", "漢字", "x", "y");
    assertThat(words("")).isEmpty();
    assertThat(words(" .")).isEmpty();
  }

  @Test
  void marksBelongToTheirWord() {
    assertThat(words("हिन्दी भाषा। தமிழ், น้ำ שָׁלוֹם"))
        .hasSize(5)
        .startsWith("हिन्दी", "भाषा", "தமிழ்");
    assertThat(words("می\u200cخواهم")).containsExactly("می\u200cخواهم");
    assertThat(words("\u0301a 1\u0301b ❤\ufe0f")).containsExactly("a", "b");
  }

  @Test
  void invisibleHintsAreLeftOutButAZeroWidthSpaceSeparates() {
    assertThat(words("co\u00adop coop\u200e \ufeffcoop one\u200btwo"))
        .containsExactly("coop", "coop", "coop", "one", "two");
  }

  @Test
  @Tag("slow")
  void equalWordsAreEqualInAnyNormalForm() {
    assertThat(words("Café cafe\u0301 ＣＡＦÉ")).containsExactly("café", "café", "café");
    assertThat(words("ﬁne Java™ J\u030c ǰ")).containsExactly("fine", "java", "ǰ", "ǰ");
    for (int point = 0x80; point < 0x30000; point++) {
      if (!Character.isDefined(point) || (isOfUniformBlock(point) && point % 37 != 0)) {
        continue;
      }
      boolean letter = Character.isLetter(point);
      for (String before : List.of("", "a")) {
        String text = before + Character.toString(point) + "\u0301\u0323b";
        List<String> words = words(text);
        for (Form form : letter ? List.of(Form.values()) : List.of(Form.NFC, Form.NFD)) {
          if (!words(Normalizer.normalize(text, form)).equals(words)) {
            throw new AssertionError("U+%04X in %s".formatted(point, form));
          }
        }
      }
    }
  }

  /** One rule normalizes all the thousands of characters of such a block, so a sample will do. */
  private static boolean isOfUniformBlock(int point) {
    String block = String.valueOf(Character.UnicodeBlock.of(point));
    return block.startsWith("CJK_UNIFIED_IDEOGRAPHS")
        || block.equals("HANGUL_SYLLABLES")
        || block.equals("TANGUT")
        || block.equals("PRIVATE_USE_AREA");
  }

  @Test
  void endlessMarksAreCutOff() {
    assertThat(words("q" + "\u0301\u0323".repeat(500_000) + " b"))
        .containsExactly("q" + "\u0323".repeat(15) + "\u0301".repeat(15), "b");
  }

  @Test
  void longOnesComeInPieces() {
    assertThat(words("a".repeat(81) + " b"))
        .containsExactly("a".repeat(40), "a".repeat(40), "a", "b");
    assertThat(words("𝒜".repeat(41))).containsExactly("a".repeat(40), "a");
    assertThat(words("𐐨".repeat(41))).containsExactly("𐐨".repeat(40), "𐐨");
    assertThat(words("e\u0301".repeat(41))).containsExactly("é".repeat(40), "é");
    assertThat(words("a".repeat(40) + "-b")).containsExactly("a".repeat(40), "b");
  }

  @Test
  void theyAreWhatTheExpressionFinds() {
    Random random = new Random(5);
    for (int i = 0; i < 200; i++) {
      StringBuilder text = new StringBuilder();
      for (int j = random.nextInt(300); j > 0; j--) {
        text.append(random.nextInt(20) == 0 ? ' ' : "aÉß2漢".charAt(random.nextInt(5)));
        text.append(random.nextInt(30) == 0 ? "😀" : "")
            .append(random.nextInt(9) == 0 ? "𐐀" : "k");
      }
      List<String> expected =
          WORD.matcher(text)
              .results()
              .map(match -> match.group().toLowerCase(Locale.ROOT))
              .toList();
      assertThat(words(text.toString())).isEqualTo(expected);
    }
  }
}
