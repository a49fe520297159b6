package dev.troupe.aurora.postgres.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.Functions;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeText;
import dev.troupe.aurora.types.Trait;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a text by the type that statement and schema give its place. */
public record Reading(Signature.Parameter place, TypeSettings settings) {
  public static final Pattern NUMBER =
      Pattern.compile("[-+]?(([0-9]++\\.?+[0-9]*+|\\.[0-9]++)([eE][-+]?[0-9]++)?|Infinity|NaN)");

  /** A number as programs print it. Other texts, such as 007, are strings. */
  private static final Pattern PRINTED_NUMBER =
      Pattern.compile("-?((0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][-+]?[0-9]{1,3})?|Infinity)");

  /** A truth value as drivers write it. */
  private static final Pattern TRUTH = Pattern.compile("t|f|true|false|TRUE|FALSE");

  /** The words that a BOOLEAN reads. */
  public static final Pattern BOOLEAN = Pattern.compile("(?i)t|true|y|yes|on|f|false|n|no|off");

  /** A date or a timestamp without a zone, which sorts as a text even if it is no valid one. */
  public static final Pattern LOCAL_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([ T][0-9:.]++)?");

  /** The spellings of a time that are not ISO 8601, and would sort far from it. */
  public static final Pattern OTHER_TIME =
      Pattern.compile(
          "(?i)now|today|tomorrow|yesterday|epoch|\\d\\d?:[0-9:.]++ ?[ap]m"
              + "|(?!\\d{4}-\\d\\d-\\d\\d)\\d{1,4}([-/.])\\d\\d?\\1\\d{1,4}([ T].{1,40})?"
              + "|(?=.{0,40}\\d{4}).{0,16}\\b(jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec).{1,60}");

  /** The input of bytea: hexadecimal, or with at least one byte in octal. */
  public static final Pattern BYTES =
      Pattern.compile("(?s)\\\\x\\p{XDigit}*+|(?:[^\\\\]++|\\\\\\\\)*+\\\\[0-3][0-7]{2}.*");

  /** The start of a timestamp. */
  private static final Pattern MOMENT =
      Pattern.compile("(?s)\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d.*");

  /** A parameter for which the client has declared no type. */
  public Argument untyped(String text) {
    SqlType type = place.type();
    boolean zoned = !type.isTemporal() && !type.isNumber() && Temporals.hasZone(text);
    boolean isJdbc = settings.style() == TypeSettings.Style.JDBC;
    if (isJdbc && mayMeetMoment() && isDayElsewhere(text)) {
      return ambiguousDay(text);
    } else if (zoned && isJdbc) {
      return asTime(text, Parameters.UNSPECIFIED);
    } else if (zoned
        && type == SqlType.ANY
        && !isTime()
        && !Temporals.forms(text, Parameters.UNSPECIFIED).get(0).equals(text)) {
      // SQLite's functions do not read this zone, so as a time it would be stored otherwise.
      return new Argument(List.of(text), "%s::timestamptz", null, "");
    }
    Argument typed = typed(text).orElseGet(() -> unreadable(text));
    boolean truth = text.length() <= "false".length() && TRUTH.matcher(text).matches();
    // A column's affinity converts a number, but no truth value.
    boolean open =
        type == SqlType.ANY || (truth && type == SqlType.NONE && place.has(Trait.STORED));
    if (mayBeBytes(text)) {
      return textOrBytes(text);
    } else if (!open && !place.has(Trait.MEETS_UNTYPED) && !type.isTemporal()) {
      return typed;
    }

    Object number = typed.value() instanceof Number known ? known : truth ? truth(text) : null;
    number = number == null && PRINTED_NUMBER.matcher(text).matches() ? number(text) : number;
    String remedy = !open ? "" : truth ? "%s::boolean" : "CAST(%s AS NUMERIC)";
    return number == null
        ? typed
        : new Argument(typed.forms(), remedy, new Argument.Either(text, number), "");
  }

  /** Whether it may meet a TIMESTAMPTZ, although its place has another type. */
  private boolean mayMeetMoment() {
    if (place.type().isTemporal()) {
      return place.type() != SqlType.TIMESTAMPTZ && place.has(Trait.KEEPS_HOUR);
    }
    return !place.type().isNumber()
        && (place.lookup().isEmpty() || place.has(Trait.MEETS_UNTYPED))
        && !place.has(Trait.STORED, Trait.MOMENT);
  }

  /** Whether it is a day that begins otherwise than the session's. */
  private boolean isDayElsewhere(String text) {
    return TimeText.parse(text)
        .filter(it -> !it.hasTime() && it.zone() != null)
        .filter(it -> !settings.session().zone().getRules().isValidOffset(it.local(), it.zone()))
        .isPresent();
  }

  private static Argument ambiguousDay(String text) {
    throw new PgError(
        "42P18",
        "the day "
            + text
            + " is in another zone than the session; CAST it, as ?::date or ?::timestamptz");
  }

  /** A quoted literal. As in SQLite, it stays text unless the type of its place reads it. */
  public Argument literal(String text) {
    boolean isValue = place.has(Trait.STORED, Trait.COMPARED);
    boolean typed =
        isValue
            || place.has(Trait.MOMENT)
            || (place.type() == SqlType.BOOLEAN && !place.has(Trait.MAY_BE_TEXT));
    boolean mayStayText = place.type().isTemporal() || place.has(Trait.MEETS_UNTYPED);
    if (isValue && mayBeBytes(text)) {
      return textOrBytes(text);
    } else if (!typed || (mayStayText && NUMBER.matcher(text).matches())) {
      return Argument.of(text);
    }
    boolean misleads =
        (isTime() && MOMENT.matcher(text).matches() && !LOCAL_TIME.matcher(text).matches())
            || (place.type().isTemporal() && OTHER_TIME.matcher(text).matches())
            || (place.type().isNumber() && !place.has(Trait.STORED, Trait.MOMENT));
    return typed(text)
        .map(it -> withSpelling(text, it))
        .orElseGet(() -> misleads ? unreadable(text) : Argument.of(text));
  }

  /** Rows and the schema may have a literal as the text that it is, and must still meet it. */
  private Argument withSpelling(String text, Argument read) {
    boolean compared = place.has(Trait.COMPARED);
    boolean isOperand = compared && !place.has(Trait.STORED);
    Set<String> inSchema = place.schemaTexts();
    if (read.value() instanceof byte[] bytes) {
      inSchema.stream()
          .filter(BYTES.asMatchPredicate())
          .findAny()
          .ifPresent(Reading::refuseAsMissed);
      return compared ? Argument.ofForms(List.of(bytes, text)) : read;
    } else if (read.value() instanceof Number number) {
      // A truth value keeps its text for a schema that looks for it.
      boolean keeps = BOOLEAN.matcher(text).matches() && inSchema.contains(text);
      return keeps ? Argument.ofForms(List.of(text, number)) : read;
    } else if (place.type().isTemporal()
        && !TimeText.FORM.matcher(text).matches()
        && (isOperand || !MOMENT.matcher(text).matches())) {
      // The engine does not read this spelling, so no comparison is right for rows with it and
      // without.
      throw invalid(text, "CAST it AS TEXT");
    } else if (inSchema.contains(text) && !read.value().equals(text)) {
      refuseAsMissed(text);
    }
    return read;
  }

  private static void refuseAsMissed(String text) {
    throw new PgError(
        "42P18",
        "a view, trigger, check or index compares the column with the text '"
            + Parameters.shown(text)
            + "', and would miss the converted value; write x'00' for bytes and +01:00 for a zone there,"
            + " or, to store the text, CAST it AS TEXT");
  }

  /** A field of COPY for a column of numbers or times. */
  public static Object copied(String text, SqlType type) {
    Reading it = new Reading(Signature.Parameter.of(type), TypeSettings.PRINTED);
    return it.typed(text).orElseThrow(() -> it.invalid(text, "COPY it into a TEXT column")).value();
  }

  /** A value that the client has declared as text or as a time. */
  public Argument declared(String text, int oid) {
    if (Parameters.isTemporal(oid)) {
      return place.type().isNumber() ? unreadable(text) : asTime(text, oid);
    } else if (oid == Parameters.UUID_TYPE || place.type() == SqlType.UUID) {
      return uuid(text);
    }
    boolean zoned = isTime() && Temporals.hasZone(Temporals.respelled(text, moment()).orElse(""));
    return zoned ? time(text, oid).orElseThrow() : Argument.of(text);
  }

  /** A time is compared by its time even with a column of text. */
  private Argument asTime(String text, int oid) {
    Argument read =
        new Reading(place.with(Trait.MOMENT), settings)
            .time(text, oid)
            .orElseGet(() -> Argument.ofForms(Temporals.forms(text, oid)));
    return oid == Parameters.UNSPECIFIED && !isTime() ? amongTexts(read) : read;
  }

  private Argument amongTexts(Argument time) {
    return place.has(Trait.COMPARED) && !place.has(Trait.STORED) && Temporals.hasZone(time.value())
        ? Argument.cast((String) time.value(), Declarations.ZONED)
        : time;
  }

  private boolean mayBeBytes(String text) {
    return place.type() == SqlType.ANY
        && text.startsWith("\\x")
        && text.length() % 2 == 0
        && BYTES.matcher(text).matches();
  }

  private static Argument textOrBytes(String text) {
    Object bytes = Parameters.ofText(Parameters.BYTEA, text);
    return new Argument(List.of(text, bytes), "%s::bytea", null, "");
  }

  private Optional<Argument> typed(String text) {
    SqlType type = place.type();
    if (type == SqlType.DATE && text.length() == "20240301".length() && isDigits(text)) {
      return Optional.empty();
    } else if (type.isNumber() || (type.isTemporal() && NUMBER.matcher(text).matches())) {
      return number(text, type); // SQLite also keeps times as numbers.
    } else if (isTime()) {
      // A date function has inputs of its own, such as 'now'.
      boolean own = !type.isTemporal() && !text.matches("(?s)\\d{4}-.*");
      return own ? Optional.of(Argument.of(text)) : time(text, Parameters.UNSPECIFIED);
    } else if (type == SqlType.BLOB && BYTES.matcher(text).matches()) {
      return Optional.of(Argument.of(Parameters.ofText(Parameters.BYTEA, text)));
    } else if (type == SqlType.BLOB && place.has(Trait.COMPARED)) {
      return Optional.of(Argument.ofForms(List.of(text, text.getBytes(UTF_8))));
    } else if (type == SqlType.UUID) {
      return Optional.of(uuid(text));
    }
    return Optional.of(Argument.of(text));
  }

  /** An unchecked column stores it as it came, as rows that refer to it may have that spelling. */
  public static Argument uuid(String text) {
    if (!Functions.UUID.matcher(text).matches()) {
      return Argument.of(text);
    }
    String lower = Functions.uuid(text);
    return Argument.ofForms(
        Stream.<Object>of(text, lower, lower.toUpperCase(Locale.ROOT)).distinct().toList());
  }

  private Argument unreadable(String text) {
    boolean mayBeText = place.has(Trait.MAY_BE_TEXT, Trait.MEETS_UNTYPED);
    if (mayBeText && !(isTime() && MOMENT.matcher(text).matches())) {
      return Argument.of(text);
    }
    boolean counted = !isTime() && TimeText.FORM.matcher(text).matches();
    throw invalid(
        text,
        "CAST it AS TEXT" + (counted ? "; write date(x, '+7 days') to count with a date" : ""));
  }

  private PgError invalid(String text, String remedy) {
    return new PgError(
        isTime() ? "22007" : "22P02",
        "invalid input syntax for type %s: \"%s\"; to use it as text, %s"
            .formatted(
                isTime()
                    ? moment() + " (ISO 8601)"
                    : place.type() == SqlType.BOOLEAN ? "BOOLEAN" : "NUMERIC",
                Parameters.shown(text),
                remedy));
  }

  /** Rows may have a truth value as the text that a driver has sent. */
  private Optional<Argument> number(String text, SqlType type) {
    String bare = text.strip();
    if (isDigits(bare) || NUMBER.matcher(bare).matches()) {
      // Drivers send 2.0 as 2, and a DECIMAL column stores 5.00 as 5.
      boolean fraction = type == SqlType.REAL && place.has(Trait.DIVIDES);
      Argument exact = exactly(bare);
      if (type == SqlType.REAL
          && place.has(Trait.COMPARED)
          && exact.value() instanceof Long whole
          && !isDouble(BigDecimal.valueOf(whole), whole)) {
        return Optional.of(Argument.cast(bare, "NUMERIC")); // Only the engine tells doubles apart.
      }
      return Optional.of(
          fraction && exact.value() instanceof Long whole ? Argument.of((double) whole) : exact);
    }
    boolean truth = (type == SqlType.BOOLEAN ? BOOLEAN : TRUTH).matcher(bare).matches();
    return truth ? Optional.of(Argument.ofForms(List.of(truth(bare), text))) : Optional.empty();
  }

  /** The usual case, which is not worth a regular expression. */
  private static boolean isDigits(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /** A number with digits that no double has stays a text, which the engine keeps or refuses. */
  public static Argument exactly(String text) {
    Object number = number(text);
    return number instanceof Double real
            && (text.length() > "123456789012345".length() || real == 0 || real.isInfinite())
            && text.length() <= Parameters.MAX_DIGITS
            && text.matches("[-+]?[\\d.]+([eE][-+]?\\d{1,3})?")
            && (real.isInfinite() || !isDouble(new BigDecimal(text), real))
        ? Argument.cast(text, "NUMERIC")
        : Argument.of(number);
  }

  /** Most drivers send a double's shortest text, and asyncpg all its digits. */
  private static boolean isDouble(BigDecimal sent, double near) {
    return sent.compareTo(BigDecimal.valueOf(near)) == 0
        || sent.compareTo(new BigDecimal(near)) == 0;
  }

  static Object number(String text) {
    try {
      return Long.valueOf(text);
    } catch (NumberFormatException notWhole) {
      return Parameters.ofText(Parameters.FLOAT8, text);
    }
  }

  private static Object truth(String text) {
    return Parameters.ofText(Parameters.BOOL, text);
  }

  private boolean isTime() {
    return place.type().isTemporal() || (place.has(Trait.MOMENT) && !place.type().isNumber());
  }

  private SqlType moment() {
    return place.type().isTemporal() ? place.type() : SqlType.TIMESTAMP;
  }

  private Optional<Argument> time(String sent, int oid) {
    return Temporals.respelled(sent, moment()).map(text -> time(text, sent, oid));
  }

  /** The engine gives any other time its one spelling, but a date is sought in all its forms. */
  private Argument time(String text, String sent, int oid) {
    TimeText read = TimeText.parse(text).orElseThrow();
    List<Object> forms = new ArrayList<>(Temporals.forms(text, oid));
    boolean keepsHour =
        place.has(Trait.KEEPS_HOUR) || oid == Parameters.TIMESTAMP || oid == Parameters.TIMESTAMPTZ;
    if (place.type().isTemporal() && place.type() != SqlType.DATE) {
      boolean isMidnight =
          place.type() == SqlType.TIMESTAMPTZ && oid == Parameters.UNSPECIFIED && !read.hasTime();
      return Argument.of(isMidnight ? text : forms.get(0));
    } else if (read.hasDay() && read.hasTime() && (place.type() != SqlType.DATE || keepsHour)) {
      Argument moment = Argument.of(forms.get(0));
      return place.has(Trait.MEETS_UTC) && place.type() != SqlType.DATE
          ? amongTexts(moment)
          : moment;
    } else if (read.hasDay() && read.hasTime()) {
      forms.add(0, "" + read.local().toLocalDate()); // Most languages have a day only as a time.
    }
    if (!forms.contains(sent)) {
      forms.add(sent);
    }
    return Argument.ofForms(forms);
  }
}
