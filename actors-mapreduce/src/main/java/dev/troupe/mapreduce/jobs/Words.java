package dev.troupe.mapreduce.jobs;

import java.text.Normalizer;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The words of a text: sequences of letters ({@link Character#isLetter(int)}), each with the marks
 * that follow it (UAX 29, rule WB4). A word comes in small letters and in the normal form NFKC, so
 * it is the same however its text was normalized. Invisible hints, such as a soft hyphen, neither
 * end a word nor stay in it.
 *
 * <p>A sequence of more than {@value #LONGEST} letters is data rather than a word, and is taken in
 * pieces of that length.
 */
public final class Words {

  /** Letters of the longest word. */
  public static final int LONGEST = 40;

  /** No language has more marks in a row (UAX 15, §13), and sorting them takes quadratic time. */
  private static final int MAX_MARKS = 30;

  private static final int ZERO_WIDTH_SPACE = 0x200b;
  private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
  private static final int ZERO_WIDTH_JOINER = 0x200d;

  /** Letters to Unicode, but marks to UAX 29 and after normalization. */
  private static final int HALF_WIDTH_VOICED_MARK = 0xff9e;

  private static final int HALF_WIDTH_SEMI_VOICED_MARK = 0xff9f;

  private Words() {}

  /** Passes on each word of the text, in order. */
  public static void of(String text, Consumer<String> word) {
    int length = text.length();
    int at = 0;
    while (at < length) {
      // Most words of most texts need no look into Unicode's tables.
      int end = at;
      while (end < length && isAsciiLetter(text.charAt(end))) {
        end++;
      }
      if (end < length && text.charAt(end) >= 0x80) {
        at = ofUnicode(text, at, word);
      } else {
        for (; at < end; at += LONGEST) {
          word.accept(text.substring(at, Math.min(end, at + LONGEST)).toLowerCase(Locale.ROOT));
        }
        at = end + 1;
      }
    }
  }

  private static boolean isAsciiLetter(char c) {
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
  }

  /** Passes on the letters that begin here, if any do, and returns where to go on. */
  private static int ofUnicode(String text, int from, Consumer<String> word) {
    int first = text.codePointAt(from);
    if (!isLetter(first)) {
      return from + Character.charCount(first);
    }
    StringBuilder letters = new StringBuilder();
    int at = from;
    int marks = 0;
    while (at < text.length()) {
      int point = text.codePointAt(at);
      if (isLetter(point)) {
        letters.appendCodePoint(point);
        marks = 0;
      } else if (isMark(point)) {
        if (++marks <= MAX_MARKS) {
          letters.appendCodePoint(point);
        }
      } else if (Character.getType(point) != Character.FORMAT || point == ZERO_WIDTH_SPACE) {
        break;
      }
      at += Character.charCount(point);
    }
    ofNormalized(normalized(letters.toString()), word);
    return at;
  }

  /** Normalizing changes the number of letters, and makes several words of some ligatures. */
  private static void ofNormalized(String text, Consumer<String> word) {
    int at = 0;
    while (at < text.length()) {
      int end = endOfWord(text, at);
      if (end > at) {
        String piece = text.substring(at, end);
        String small = piece.toLowerCase(Locale.ROOT);
        // A small letter may compose with a mark where its capital does not.
        word.accept(small.equals(piece) ? small : normalized(small));
        at = end;
      } else {
        at += Character.charCount(text.codePointAt(at));
      }
    }
  }

  /** Where the word ends that begins here; here, if none does. */
  private static int endOfWord(String text, int from) {
    int at = from;
    int letters = 0;
    while (at < text.length()) {
      int point = text.codePointAt(at);
      boolean belongs = isLetter(point) ? ++letters <= LONGEST : letters > 0 && isMark(point);
      if (!belongs) {
        break;
      }
      at += Character.charCount(point);
    }
    return at;
  }

  private static String normalized(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC);
  }

  private static boolean isLetter(int point) {
    return Character.isLetter(point) && !isHalfWidthMark(point);
  }

  /** The two joiners count as marks: Persian and the Indic scripts spell with them. */
  private static boolean isMark(int point) {
    int type = Character.getType(point);
    return type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || point == ZERO_WIDTH_NON_JOINER
        || point == ZERO_WIDTH_JOINER
        || isHalfWidthMark(point);
  }

  private static boolean isHalfWidthMark(int point) {
    return point == HALF_WIDTH_VOICED_MARK || point == HALF_WIDTH_SEMI_VOICED_MARK;
  }
}
