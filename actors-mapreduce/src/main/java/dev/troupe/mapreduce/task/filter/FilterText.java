package dev.troupe.mapreduce.task.filter;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.filter.RowFilter.Range;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;

/**
 * Spells a filter in ASCII, as in {@code day [LocalDate=2026-12-01,);shop [Long=7,Long=7]}. Any
 * other character of a name or value is a {@code %} and four hexadecimal digits.
 */
final class FilterText {
  private static final int ESCAPE = 5;

  private FilterText() {}

  static String of(RowFilter filter) {
    StringJoiner terms = new StringJoiner(";");
    for (Term term : filter.terms()) {
      StringBuilder text = new StringBuilder(escaped(term.column()));
      for (Range range : term.ranges()) {
        text.append(range.withLeast() ? " [" : " (").append(spelled(range.least()));
        text.append(',').append(spelled(range.greatest())).append(range.withGreatest() ? ']' : ')');
      }
      terms.add(text);
    }
    return terms.toString();
  }

  static RowFilter parse(String text) {
    List<Term> terms = new ArrayList<>();
    try {
      for (String term : text.split(";", -1)) {
        String[] words = term.split(" ", -1);
        List<Range> ranges = new ArrayList<>();
        for (int i = 1; i < words.length; i++) {
          ranges.add(range(words[i]));
        }
        terms.add(new Term(unescaped(words[0]), ranges));
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
      throw new InvalidJobException(RowFilter.PARAMETER + " is no filter: " + text, e);
    }
    return new RowFilter(terms);
  }

  private static Range range(String word) {
    int comma = word.indexOf(',');
    return new Range(
        value(word.substring(1, comma)),
        word.startsWith("["),
        value(word.substring(comma + 1, word.length() - 1)),
        word.endsWith("]"));
  }

  private static String spelled(Object value) {
    if (value == null) {
      return "";
    } else if (!PlainComponents.TYPES.contains(value.getClass())) {
      throw new IllegalArgumentException("a filter cannot compare a " + value.getClass().getName());
    }
    return value.getClass().getSimpleName() + "=" + escaped(value.toString());
  }

  private static Object value(String word) {
    if (word.isEmpty()) {
      return null;
    }
    int mark = word.indexOf('=');
    String text = unescaped(word.substring(mark + 1));
    return switch (word.substring(0, mark)) {
      case "Integer" -> Integer.valueOf(text);
      case "Long" -> Long.valueOf(text);
      case "Float" -> Float.valueOf(text);
      case "Double" -> Double.valueOf(text);
      case "BigDecimal" -> new BigDecimal(text);
      case "String" -> text;
      case "Boolean" -> Boolean.valueOf(text);
      case "LocalDate" -> LocalDate.parse(text);
      case "LocalTime" -> LocalTime.parse(text);
      case "LocalDateTime" -> LocalDateTime.parse(text);
      case "Instant" -> Instant.parse(text);
      default -> throw new IllegalArgumentException(word);
    };
  }

  private static String escaped(String text) {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c > ' ' && c < '~' && "%;,".indexOf(c) < 0) {
        out.append(c);
      } else {
        out.append('%').append(HexFormat.of().toHexDigits(c));
      }
    }
    return out.toString();
  }

  private static String unescaped(String text) {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < text.length()) {
      boolean escape = text.charAt(at) == '%';
      out.append(
          escape ? (char) HexFormat.fromHexDigits(text, at + 1, at + ESCAPE) : text.charAt(at));
      at += escape ? ESCAPE : 1;
    }
    return out.toString();
  }
}
