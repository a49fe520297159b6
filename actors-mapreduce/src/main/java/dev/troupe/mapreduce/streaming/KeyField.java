package dev.troupe.mapreduce.streaming;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a key, as an option {@code -k2.3,4nr} of Hadoop's key-field classes names it. Fields
 * and bytes are counted from 1.
 *
 * @param lastField 0 for the end of the key
 * @param lastByte 0 for the end of the last field
 */
record KeyField(
    int firstField, int firstByte, int lastField, int lastByte, boolean numeric, boolean reverse) {

  private static final Pattern OPTION =
      Pattern.compile(
          "\\s*-(?:([nr]+)|k\\s*([1-9]\\d{0,8})(?:\\.([1-9]\\d{0,8}))?([nr]*)"
              + "(?:,(\\d{1,9})(?:\\.(\\d{1,9}))?([nr]*))?)(?:\\s+|$)");

  /**
   * The parts that these options name. As for {@code sort}, a lone {@code -n} or {@code -r} holds
   * for the parts without letters of their own, or else for the whole key.
   *
   * @param parameter has the options, and is named if they are wrong
   */
  static List<KeyField> parse(String parameter, String options) {
    List<KeyField> fields = new ArrayList<>();
    StringBuilder global = new StringBuilder();
    String text = options.strip();
    Matcher option = OPTION.matcher(text);
    for (int at = 0; at < text.length(); at = option.end()) {
      if (!option.region(at, text.length()).lookingAt()) {
        throw new IllegalArgumentException(
            "%s takes options such as -k2,2nr, -k1.3, -n and -r, not '%s'"
                .formatted(parameter, text.substring(at)));
      } else if (option.group(1) != null) {
        global.append(option.group(1));
      } else {
        fields.add(of(option));
      }
    }
    if (fields.isEmpty() && !text.isEmpty()) {
      fields.add(new KeyField(1, 1, 0, 0, false, false));
    }
    return fields.stream().map(field -> field.withDefault(global.toString())).toList();
  }

  private static KeyField of(Matcher option) {
    String letters = option.group(4) + (option.group(7) == null ? "" : option.group(7));
    return new KeyField(
            number(option.group(2), 1),
            number(option.group(3), 1),
            number(option.group(5), 0),
            number(option.group(6), 0),
            false,
            false)
        .withDefault(letters);
  }

  private static int number(String digits, int otherwise) {
    return digits == null ? otherwise : Integer.parseInt(digits);
  }

  private KeyField withDefault(String letters) {
    if (numeric || reverse) {
      return this;
    }
    return new KeyField(
        firstField, firstByte, lastField, lastByte, letters.contains("n"), letters.contains("r"));
  }

  /** This part of a key; null if the key ends before it. */
  byte[] cut(byte[] key, byte[] separator) {
    int field = PairFormat.fieldStart(key, separator, firstField);
    if (field < 0 || firstByte > key.length - field) {
      return null;
    }
    int start = field + firstByte - 1;
    return Arrays.copyOfRange(key, start, Math.max(start, end(key, separator)));
  }

  private int end(byte[] key, byte[] separator) {
    if (lastField == 0) {
      return key.length;
    } else if (lastByte == 0) {
      int next = PairFormat.fieldStart(key, separator, lastField + 1L);
      return next < 0 ? key.length : next - separator.length;
    }
    int field = PairFormat.fieldStart(key, separator, lastField);
    return field < 0 ? key.length : Math.min(key.length, field + lastByte);
  }
}
