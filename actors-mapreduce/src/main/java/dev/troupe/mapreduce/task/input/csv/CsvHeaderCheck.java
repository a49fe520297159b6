package dev.troupe.mapreduce.task.input.csv;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells from the first rows of CSV whether its supposed header may be a title or data. It only
 * raises the doubt; the user says what the row is.
 */
final class CsvHeaderCheck {

  static final int ROWS = 20;

  /** So many rows below a title may be the true header. */
  private static final int CANDIDATES = 5;

  private static final int LONGEST_VALUE = 50;
  private static final String OTHER_SEPARATORS = ";\t|";

  private static final String AS_DATA =
      "the first row looks like data, not like a header; -D csv.header=false reads it as data";
  private static final String AS_TITLE =
      "the first row looks like a title above the header; -D csv.skip-lines=N passes over N lines";

  /** The form of a field's text. The first that fits counts. */
  private enum Shape {
    MISSING("(?i)|-|\\?|na|n/a|#n/a|nan|null|none|unknown|missing|\\\\n"),
    YEAR("(19|20)\\d\\d"),
    TIME("\\d{1,4}[-/.]\\d\\d?[-/.]\\d{1,4}([ T]\\d.*)?|\\d\\d?:\\d\\d[\\d:.]*"),
    NUMBER("[-+]?\\p{Sc}?[.,]?\\d[\\d.,]*([eE][-+]?\\d+| ?[\\p{Sc}%])?"),
    BOOLEAN("(?i)true|false"),
    /** A name such as Q1, or a value such as A7. */
    CODE("(?s).*\\d.*"),
    TEXT("(?s).*");

    private final Pattern pattern;

    Shape(String regex) {
      pattern = Pattern.compile(regex);
    }

    static Shape of(String field) {
      String text = field.strip();
      return text.length() > LONGEST_VALUE
          ? TEXT
          : EnumSet.allOf(Shape.class).stream()
              .filter(shape -> shape.pattern.matcher(text).matches())
              .findFirst()
              .orElseThrow();
    }

    /** Reports name their columns by year. */
    boolean isName() {
      return this == TEXT || this == CODE || this == YEAR;
    }
  }

  private final List<String> header;
  private final List<List<Shape>> rows = new ArrayList<>();

  /**
   * For each row, how often its text has each of the other separators; none if it is quoted or
   * prose.
   */
  private final List<List<Long>> separators = new ArrayList<>();

  private int width;

  CsvHeaderCheck(List<String> header) {
    this.header = header;
    width = header.size();
  }

  /** Takes a row below the header; true if that was the last one needed. */
  boolean add(List<String> fields, String text) {
    rows.add(fields.stream().map(Shape::of).toList());
    width = Math.max(width, fields.size());
    separators.add(
        header.size() > 1
                || text.contains("; ")
                || (fields.size() == 1 && !fields.get(0).equals(text))
            ? List.of()
            : OTHER_SEPARATORS
                .chars()
                .mapToObj(separator -> text.chars().filter(c -> c == separator).count())
                .toList());
    return rows.size() == ROWS;
  }

  /** The reason to doubt the header, with the parameter for the other reading. */
  Optional<String> doubt() {
    if (isData()) {
      return Optional.of(AS_DATA);
    }
    return IntStream.range(0, Math.min(CANDIDATES, rows.size())).anyMatch(this::mayBeHeader)
        ? Optional.of(AS_TITLE)
        : Optional.empty();
  }

  /** Each column of numbers, times or truth values has such a value for its name, too. */
  private boolean isData() {
    boolean ofPandas =
        header.size() > 1
            && IntStream.range(0, header.size())
                .allMatch(i -> header.get(i).equals(i == 0 ? "" : String.valueOf(i - 1)));
    long years = header.stream().filter(name -> Shape.of(name) == Shape.YEAR).count();
    boolean anyValue = false;
    for (int column = 0; column < header.size() && !ofPandas; column++) {
      Shape name = Shape.of(header.get(column));
      Set<Shape> values = shapes(column, 0, rows.size());
      if (values.isEmpty()) {
        anyValue |= name != Shape.MISSING && !name.isName();
      } else if (isTyped(values) && name != Shape.MISSING) {
        if (name == Shape.CODE
            || (name == Shape.YEAR && years > 1 && values.contains(Shape.NUMBER))) {
          continue;
        } else if (!isTyped(with(values, name))) {
          return false;
        }
        anyValue = true;
      }
    }
    return anyValue;
  }

  private boolean mayBeHeader(int row) {
    if (hasOtherSeparator(row)) {
      return true;
    }
    for (int column = 0; column < width; column++) {
      Shape shape = shape(row, column);
      boolean unnamed =
          shape == Shape.MISSING
              && ((column == 0 && width > 1) || shapes(column, row, rows.size()).isEmpty());
      if (!shape.isName() && !unnamed) {
        return false;
      }
    }
    long dates = header.stream().filter(name -> Shape.of(name) == Shape.TIME).count();
    return IntStream.range(0, width)
        .anyMatch(
            column ->
                (shape(row, column) == Shape.TEXT && (dates == 1 || namesValues(row, column)))
                    || (shape(row, column).isName() && lacksName(column)));
  }

  /** A title has no separator, so each row of the table below it would be one field. */
  private boolean hasOtherSeparator(int from) {
    List<List<Long>> below = separators.subList(from, separators.size());
    return below.size() > 1
        && below.stream().noneMatch(List::isEmpty)
        && IntStream.range(0, OTHER_SEPARATORS.length())
            .anyMatch(
                i ->
                    below.get(0).get(i) > 0
                        && below.stream().allMatch(row -> row.get(i).equals(below.get(0).get(i))));
  }

  /** pandas leaves the first columns unnamed, which have its index. */
  private boolean lacksName(int column) {
    return column >= header.size()
        || (header.get(column).isEmpty()
            && header.subList(0, column).stream().anyMatch(name -> !name.isEmpty()));
  }

  /** The row has the column's last text, and only values of one type follow. */
  private boolean namesValues(int row, int column) {
    long values =
        IntStream.range(row + 1, rows.size())
            .filter(i -> shape(i, column) != Shape.MISSING)
            .count();
    return values > 1
        && isTyped(shapes(column, row + 1, rows.size()))
        && shapes(column, 0, row).stream()
            .noneMatch(shapes(column, row + 1, rows.size())::contains);
  }

  private Shape shape(int row, int column) {
    return column < rows.get(row).size() ? rows.get(row).get(column) : Shape.MISSING;
  }

  private Set<Shape> shapes(int column, int from, int to) {
    Set<Shape> shapes = EnumSet.noneOf(Shape.class);
    IntStream.range(from, to).forEach(row -> shapes.add(shape(row, column)));
    shapes.remove(Shape.MISSING);
    return shapes;
  }

  private static Set<Shape> with(Set<Shape> shapes, Shape more) {
    Set<Shape> all = EnumSet.of(more);
    all.addAll(shapes);
    return all;
  }

  private static boolean isTyped(Set<Shape> shapes) {
    return shapes.equals(EnumSet.of(Shape.YEAR, Shape.NUMBER))
        || (shapes.size() == 1 && !shapes.contains(Shape.TEXT) && !shapes.contains(Shape.CODE));
  }
}
