package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shows one file's values of a column to {@link TypeInference} and {@link Spellings}. Values of one
 * <em>form</em> tell them the same, so only the first of each is shown.
 */
final class ColumnWatch {

  /** Of a value that is shown in any case. */
  private static final long NO_FORM = -1;

  private static final List<String> WORDS =
      List.of("", "true", "false", "True", "False", "TRUE", "FALSE");
  private static final int LONGEST_NUMBER = 40;
  private static final int DIGITS_OF_ANY_LONG = 18;
  private static final int DATE = "2026-12-31".length();

  // The lowest bits of a form.
  private static final int WORD = 0;
  private static final int CONSTANT = 1;
  private static final int NUMBER = 2;
  private static final int TIME = 3;

  private final String name;
  private final Spellings spellings = new Spellings();
  private final Map<Long, Kind> forms = new HashMap<>();
  private final Set<Column> scalarTypes = new HashSet<>();

  ColumnWatch(String name) {
    this.name = name;
  }

  Spellings spellings() {
    return spellings;
  }

  /** False if an earlier value had this one's type, or has made the column a string. */
  boolean add(Object value, Scalars source) {
    if (spellings.isText()) {
      return false;
    }
    long form = form(value, source);
    Kind seen = form == NO_FORM ? null : forms.get(form);
    if (seen != null) {
      if (seen.isNumber()
          && value instanceof String text
          && text.length() > Spellings.DIGITS_OF_DOUBLE) {
        spellings.addLongNumber(text, source);
      }
      return false;
    }
    Column type = TypeInference.of(name, value, source);
    spellings.add(value, type.kind(), source);
    forms.put(form, type.kind());
    return !type.children().isEmpty() || scalarTypes.add(type);
  }

  private static long form(Object value, Scalars source) {
    PlainForms plain = source.plainForms();
    if (!(value instanceof String text)) {
      return ofOther(value);
    } else if (!plain.hasTimes()) {
      return NO_FORM;
    } else if (!source.syntax.isCsv()) {
      return WORD;
    }
    long form = ofNumber(text, plain.point());
    form = form != NO_FORM ? form : ofTime(text, plain);
    return form != NO_FORM || !WORDS.contains(text)
        ? form
        : packed(WORD, WORDS.indexOf(text), 0, 0, 0, 0);
  }

  private static long ofOther(Object value) {
    if (value == null || value == Rows.Quoted.EMPTY) {
      return packed(CONSTANT, value == null ? 0 : 1, 0, 0, 0, 0);
    } else if (value instanceof Long || value instanceof Boolean) {
      return packed(CONSTANT, value instanceof Long ? 2 : 3, 0, 0, 0, 0);
    }
    return value instanceof BigDecimal number
            && number.scale() > 0
            && number.scale() <= Column.USUAL_SCALE
            && number.precision() <= Spellings.DIGITS_OF_DOUBLE
        ? packed(CONSTANT, 4, 0, 0, 0, 0)
        : NO_FORM;
  }

  /** Its length, and where its sign, its point and its first and last digit but zero stand. */
  private static long ofNumber(String text, char point) {
    int length = text.length();
    int sign = text.startsWith("-") ? 1 : 0;
    int pointAt = 0;
    int first = 0;
    int last = 0;
    for (int at = sign; at < length; at++) {
      char letter = text.charAt(at);
      if (letter > '0' && letter <= '9') {
        last = at + 1;
        first = first == 0 ? last : first;
      } else if (letter == point && pointAt == 0) {
        pointAt = at + 1;
      } else if (letter != '0') {
        return NO_FORM;
      }
    }
    boolean isWhole = pointAt == 0 || pointAt == length;
    return length == 0 || length > (isWhole ? DIGITS_OF_ANY_LONG : LONGEST_NUMBER)
        ? NO_FORM
        : packed(NUMBER, length, sign, pointAt, first, last);
  }

  private static long ofTime(String text, PlainForms plain) {
    int length = text.length();
    Object time = plain.value(length == DATE ? Kind.DATE : Kind.DATE_TIME, text);
    if (time == null) {
      boolean isInstant = plain.value(Kind.INSTANT, text) != null;
      return isInstant ? TIME : NO_FORM;
    }
    LocalDateTime whole = time instanceof LocalDate day ? day.atStartOfDay() : (LocalDateTime) time;
    int zeros = 0;
    while (length - zeros > DATE && text.charAt(length - zeros - 1) == '0') {
      zeros++;
    }
    int traits =
        (whole.getMonthValue() < 10 ? 1 : 0)
            | (whole.getDayOfMonth() < 10 ? 2 : 0)
            | (whole.getSecond() == 0 ? 4 : 0)
            | (whole.toLocalTime().equals(LocalTime.MIDNIGHT) ? 8 : 0);
    return packed(TIME, length, length > DATE ? text.charAt(DATE) : 0, traits, zeros, 0);
  }

  /** Each part is less than 128. */
  private static long packed(int sort, long one, long two, long three, long four, long five) {
    return sort | one << 2 | two << 9 | three << 16 | four << 23 | five << 30;
  }
}
