package dev.troupe.bench.mapreduce;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Text of words that nobody knows, distributed as in natural languages: the word of rank r has a
 * frequency in proportion to (r + 7.5)^-1.4 (Zipf's law, as Mandelbrot has it), and frequent words
 * are short. The vocabulary grows with the text, to about 900,000 words in 256 MB. It is ASCII, in
 * sentences, in lines of about 70 characters, and the same text each time.
 */
final class TextMaker {

  private static final double SHIFT = 7.5;

  /** Keeps the rarest rank within a long. */
  private static final double LEAST_DRAW = 1e-6;

  private static final String[] BEGINNINGS = {
    "b", "d", "f", "g", "h", "k", "l", "m", "n", "p", "r", "s", "t", "v", "w", "st", "tr", "ch"
  };
  private static final String[] VOWELS = {"a", "e", "i", "o", "u", "ea", "ou"};
  private static final String[] ENDS = {"", "", "n", "r", "s", "t", "l", "nd"};

  private static final int LINE = 64;
  private static final int LEAST_IN_SENTENCE = 4;
  private static final int MOST_IN_SENTENCE = 24;
  private static final int COMMA_EACH = 9;

  private final SplittableRandom random = new SplittableRandom(20_041_206);

  private TextMaker() {}

  /** Writes a text of about so many bytes, which ends with a line. */
  static void write(Path file, long bytes) throws IOException {
    Files.createDirectories(file.getParent());
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
      new TextMaker().write(out, bytes);
    }
  }

  /** The rank's digits as syllables. Consonants and vowels alternate, so no two words are equal. */
  private static String word(long rank) {
    int syllables = BEGINNINGS.length * VOWELS.length;
    StringBuilder word = new StringBuilder();
    for (long rest = rank; rest >= 0; rest = rest / syllables - 1) {
      int syllable = (int) (rest % syllables);
      word.append(BEGINNINGS[syllable % BEGINNINGS.length]);
      word.append(VOWELS[syllable / BEGINNINGS.length]);
    }
    return word.append(ENDS[(int) (rank % ENDS.length)]).toString();
  }

  /** Inverts the distribution: the ranks from r on have the share (1 + r / SHIFT)^-0.4. */
  private String draw() {
    double share = random.nextDouble(LEAST_DRAW, 1);
    return word((long) (SHIFT / (share * share * Math.sqrt(share)) - SHIFT));
  }

  private void write(OutputStream out, long bytes) throws IOException {
    StringBuilder line = new StringBuilder();
    int left = 0;
    for (long written = 0; written < bytes; ) {
      boolean begins = left == 0;
      left = begins ? random.nextInt(LEAST_IN_SENTENCE, MOST_IN_SENTENCE + 1) : left;
      String word = draw();
      line.append(begins ? word.substring(0, 1).toUpperCase(Locale.ROOT) : word.charAt(0));
      line.append(word, 1, word.length());
      left--;
      if (left == 0) {
        line.append('.');
      } else if (random.nextInt(COMMA_EACH) == 0) {
        line.append(',');
      }
      line.append(line.length() < LINE ? ' ' : '\n');
      if (line.charAt(line.length() - 1) == '\n') {
        out.write(line.toString().getBytes(StandardCharsets.US_ASCII));
        written += line.length();
        line.setLength(0);
      }
    }
  }
}
