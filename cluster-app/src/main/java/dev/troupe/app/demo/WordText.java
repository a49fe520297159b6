package dev.troupe.app.demo;

import dev.troupe.app.CommandFailure;
import dev.troupe.net.port.SecretFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Real text, as bytes and as words.
 *
 * @param files how many files it comes from
 * @param bytes of all files in UTF-8, each of which ends with a line's end
 * @param words all words in order, in small letters
 */
record WordText(int files, byte[] bytes, List<String> words) {

  /** Longer runs of letters are data, not words. */
  private static final Pattern WORD = Pattern.compile("\\p{L}{1,40}");

  /** The licence texts that every JDK carries. */
  static WordText ofJdk() {
    Path legal = Path.of(System.getProperty("java.home"), "legal");
    if (!Files.isDirectory(legal)) {
      throw CommandFailure.usage("this JDK has no folder " + legal + ": name files to count");
    }
    try (Stream<Path> walk = Files.walk(legal, FileVisitOption.FOLLOW_LINKS)) {
      return ofFiles(walk.filter(Files::isRegularFile).sorted().toList());
    } catch (IOException e) {
      throw CommandFailure.failed("cannot read " + legal + ": " + e, e);
    }
  }

  static WordText ofFiles(List<Path> files) {
    StringBuilder all = new StringBuilder();
    for (Path file : files) {
      try {
        String text = decode(Files.readAllBytes(file));
        all.append(text);
        if (!text.isEmpty() && !text.endsWith("\n")) {
          all.append('\n');
        }
      } catch (IOException e) {
        throw CommandFailure.usage("cannot read " + file + ": " + e.getMessage());
      }
    }
    String text = all.toString();
    List<String> words = words(text);
    if (words.isEmpty()) {
      throw CommandFailure.usage("there is no word in " + files);
    }
    return new WordText(files.size(), text.getBytes(StandardCharsets.UTF_8), words);
  }

  private static String decode(byte[] bytes) {
    Charset marked = SecretFile.charsetOf(bytes);
    return new String(bytes, marked.equals(StandardCharsets.UTF_8) ? unmarked(bytes) : marked)
        .replace("\ufeff", "");
  }

  /** UTF-16 by its zeros, as a job knows it; else UTF-8; else ISO 8859-1, which takes any bytes. */
  private static Charset unmarked(byte[] bytes) {
    if (bytes.length >= 4 && bytes[0] != 0 && bytes[1] == 0 && bytes[2] != 0 && bytes[3] == 0) {
      return StandardCharsets.UTF_16LE;
    }
    if (bytes.length >= 4 && bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0 && bytes[3] != 0) {
      return StandardCharsets.UTF_16BE;
    }
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return StandardCharsets.UTF_8;
    } catch (CharacterCodingException e) {
      return StandardCharsets.ISO_8859_1;
    }
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(word -> word.group().toLowerCase(Locale.ROOT)).toList();
  }

  /** What a single pass over the text, repeated so often, counts. */
  SortedMap<String, Long> count(int rounds) {
    SortedMap<String, Long> counts = new TreeMap<>();
    for (String word : words) {
      counts.merge(word, 1L, Long::sum);
    }
    counts.replaceAll((word, count) -> count * rounds);
    return counts;
  }

  /** The words that differ between two counts: word to what was expected and what was found. */
  static SortedMap<String, String> differences(
      Map<String, Long> expected, Map<String, Long> found) {
    SortedMap<String, String> differences = new TreeMap<>();
    expected.forEach(
        (word, count) -> {
          long other = found.getOrDefault(word, 0L);
          if (other != count) {
            differences.put(word, "expected " + count + ", found " + other);
          }
        });
    found.forEach(
        (word, count) -> {
          if (!expected.containsKey(word)) {
            differences.put(word, "expected 0, found " + count);
          }
        });
    return differences;
  }
}
