package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.task.decimal.Decimals;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Watches how a column of text spells its values, to find where a type would merge two texts.
 *
 * <p>It cannot keep all values. So it sorts them into <em>groups</em> by value, such as the numbers
 * that need one decimal, and keeps the <em>shapes</em> of their texts. Two texts of one value fall
 * into one group with two shapes, as 1.1 and 1.10 do. So do 1.9 and 1.10, of which a number would
 * give one back changed.
 */
final class Spellings {

  // Groups that only say that the column has such a value.
  private static final String TEXT = "text";
  private static final String TYPED = "typed";
  private static final String BLANK = "blank";
  private static final String MARK = "mark";
  private static final String STRAY = "stray";
  private static final String LOCAL = "local";
  private static final String PADDED = "padded";
  private static final String TOO_LONG = "too long";

  /** As R, spreadsheets, databases and people write a missing value. */
  private static final Pattern MARKS = Pattern.compile("(?i)#?n[/.]?a\\.?|null|none|\\\\N|[-–?.]");

  /** What spreadsheets leave among numbers: errors, negatives in books' style, a row of totals. */
  private static final Pattern STRAYS =
      Pattern.compile("(?i)#[a-z/0]+[!?]|\\(\\d[\\d.,]*\\)|\\d[\\d.,]*-|(grand )?total:?");

  /** A number that needs {@code input.decimal}. */
  private static final Pattern LOCAL_NUMBER =
      Pattern.compile(
          "[-\u2212]?(\\d+[.,]\\d+|[1-9]\\d{0,2}((,\\d{2,3})*,\\d{3}(\\.\\d+)?"
              + "|(\\.\\d{3})+(,\\d+)?|([\\h'’]\\d{3})+[.,]\\d+))");

  static final int DIGITS_OF_DOUBLE = 15;
  private static final int MAX_SHOWN = 40;

  /** By group and shape, the first text. */
  private final Map<String, Map<String, String>> groups = new TreeMap<>();

  private boolean isText;

  /** Whether the column is a string, whatever else it has. */
  boolean isText() {
    return isText;
  }

  /** Takes a text whose form it has seen, so that only its digits may tell more. */
  void addLongNumber(String text, Scalars source) {
    if (!groups.containsKey(TOO_LONG)
        && source.convert(text, Kind.DECIMAL) instanceof BigDecimal number) {
      addDigits(number, text);
    }
  }

  /** Takes a value of CSV or JSON, and the kind that it has by itself. */
  void add(Object value, Kind kind, Scalars source) {
    if (isText) {
      return;
    } else if (!source.syntax.isCsv()) {
      if (value instanceof BigDecimal number) {
        addDigits(number, number.toString());
      }
    } else if (kind == Kind.UNKNOWN) {
      boolean quoted = value == Rows.Quoted.EMPTY;
      add("missing", quoted ? "quoted" : "", quoted ? "\"\"" : "");
      if (value != null && !value.equals("")) {
        add(BLANK, "", "");
      }
    } else {
      addText(Scalars.trimmed((String) value), kind, source);
    }
  }

  private void addText(String text, Kind kind, Scalars source) {
    if (kind == Kind.STRING) {
      boolean local = LOCAL_NUMBER.matcher(text).matches() && !TypeInference.isCode(text, source);
      String other = STRAYS.matcher(text).matches() ? STRAY : TEXT;
      add(local ? LOCAL : MARKS.matcher(text).matches() ? MARK : other, "", text);
      return;
    }
    add(TYPED, "", "");
    if (kind == Kind.BOOLEAN) {
      add("is " + Boolean.parseBoolean(text), text, text);
    } else if (kind.isNumber()) {
      addNumber(text, source);
    } else if (kind != Kind.INSTANT && source.times.tryOwnFormats(text) == null) {
      add(group((TemporalAccessor) source.times.tryParse(text)), text.replaceAll("\\d", "0"), text);
    }
  }

  private void addNumber(String text, Scalars source) {
    if (!(source.numbers.parse(text, false) instanceof BigDecimal number)) {
      add("is " + source.numbers.parse(text, false), text, text);
      return;
    }
    String plain = source.numbers.normalized(text, false);
    BigDecimal shortest = Decimals.shortest(number);
    int exponent = Math.max(plain.indexOf('e'), plain.indexOf('E'));
    int point = plain.indexOf('.');
    String notation = exponent < 0 ? "" : plain.substring(exponent);
    if (exponent < 0) {
      add("decimals " + shortest.scale(), point < 0 ? "" : "." + number.scale(), text);
    } else {
      add("digits " + number.stripTrailingZeros().precision(), "" + number.precision(), text);
    }
    // This tells 0.5 from .5 and 5.0e-1, and 0 from -0.
    String size =
        number.signum() == 0
            ? "zero"
            : "size " + number.signum() + " " + (number.precision() - number.scale());
    boolean bare = plain.startsWith(".") || plain.startsWith("-.");
    add(size, (plain.startsWith("-") ? text.substring(0, 1) : "") + bare + notation, text);
    if (shortest.scale() < number.scale()) {
      add(PADDED, "", text);
    }
    addDigits(number, text);
  }

  private void addDigits(BigDecimal number, String text) {
    if (number.precision() > DIGITS_OF_DOUBLE && !groups.containsKey(TOO_LONG)) {
      double rounded = number.doubleValue();
      if (Double.isFinite(rounded)
          && new BigDecimal(PlainText.of(rounded)).compareTo(number) != 0) {
        add(TOO_LONG, "", text);
      }
    }
  }

  /** A date is in the group of its midnight, since a column of both gets timestamps. */
  private static String group(TemporalAccessor time) {
    LocalDateTime whole = LocalDateTime.of(2000, 1, 1, 0, 0);
    for (ChronoField field : List.of(ChronoField.EPOCH_DAY, ChronoField.NANO_OF_DAY)) {
      whole = time.isSupported(field) ? whole.with(field, time.getLong(field)) : whole;
    }
    return "time "
        + List.of(
            whole.getMonthValue() < 10,
            whole.getDayOfMonth() < 10,
            whole.getYear() < 0 || whole.getYear() > 9999 ? whole.getYear() : 0,
            whole.toLocalTime().toNanoOfDay() == 0,
            whole.getSecond() == 0,
            Decimals.shortest(BigDecimal.valueOf(whole.getNano(), 9)).scale());
  }

  private void add(String group, String shape, String text) {
    isText |= group.equals(TEXT);
    Map<String, String> shapes = groups.computeIfAbsent(group, first -> new TreeMap<>());
    if (shapes.size() < 2 && !shapes.containsKey(shape)) {
      shapes.put(shape, BadValue.shortened(text, MAX_SHOWN));
    }
  }

  /** Adds those of another file. */
  Spellings addAll(Spellings other) {
    other.groups.forEach(
        (group, shapes) -> shapes.forEach((shape, text) -> add(group, shape, text)));
    return this;
  }

  static Spellings parse(JsonValue plain) {
    Spellings all = new Spellings();
    plain
        .asMap()
        .forEach(
            (group, shapes) ->
                shapes.asMap().forEach((shape, text) -> all.add(group, shape, text.asString())));
    return all;
  }

  Object toPlain() {
    return isText ? Map.of(TEXT, Map.of("", "")) : groups;
  }

  /** Whether it has an empty text or spaces, which only a string keeps. */
  boolean hasBlanks() {
    return groups.containsKey(BLANK);
  }

  /**
   * Why the user must name the type, and how.
   *
   * @param found the column with the type that holds all its values
   * @param isFolder whether it names folders, which spell a number in its shortest form
   */
  Optional<String> doubt(Column found, boolean isFolder) {
    String has = "the column " + found.name() + " has ";
    String keep = "--type '%s=string' keeps the texts".formatted(found.name());
    if (isText || found.isUntyped()) {
      return Optional.empty();
    } else if (found.kind() == Kind.STRING) {
      return whyString().map(why -> has + why + ", and " + keep);
    }
    return groups.values().stream()
        .filter(shapes -> shapes.size() > 1)
        .findFirst()
        .map(
            shapes ->
                "'" + String.join("' and '", shapes.values()) + "', which are spelt in two ways")
        .or(
            () ->
                first(PADDED)
                    .filter(text -> isFolder)
                    .map("'%s', whose folder would lose the last zero"::formatted))
        .or(
            () ->
                first(TOO_LONG)
                    .filter(text -> found.kind() == Kind.DOUBLE)
                    .map("'%s', which would lose digits as a double"::formatted))
        .map(
            what ->
                "%s%s; %s, and --type '%s=%s' takes their values"
                    .formatted(has, what, keep, found.name(), ChosenTypes.word(found)));
  }

  /** The value that has made strings of what would be numbers or dates, and its remedy. */
  private Optional<String> whyString() {
    if (groups.containsKey(LOCAL)) {
      return first(LOCAL)
          .map(text -> "'" + text + "', which countries read differently; " + NumberParser.ADVICE);
    }
    return first(STRAY)
        .map("'%s' among its values; without it they get a type"::formatted)
        .or(
            () ->
                first(MARK)
                    .map(
                        "'%s' among its values; -D csv.null='%<s' reads that as missing"
                            ::formatted))
        .filter(why -> groups.containsKey(TYPED));
  }

  private Optional<String> first(String group) {
    return Optional.ofNullable(groups.get(group)).map(shapes -> shapes.get(""));
  }
}
