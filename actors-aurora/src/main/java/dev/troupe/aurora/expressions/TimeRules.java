package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.tokens.TokenEditor;
import dev.troupe.aurora.types.TimeCollation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes SQLite compare times by their value, and keeps hours out of dates. */
final class TimeRules {
  /** The seconds of a time in plain SQLite, whose functions would drop the microseconds. */
  private static final String SECONDS =
      "coalesce(unixepoch(%1$s) + iif(substr(CAST(%1$s AS TEXT), %2$s, 1) = '.', substr(CAST(%1$s AS TEXT), %2$s), 0), %1$s)";

  /** The hours by which a range grows when its ends are in the session's zone. */
  private static final int ZONE_MARGIN = 15;

  final SessionZone zone;
  private final Source in;
  private final Map<Integer, Boolean> isDayByParameter = new HashMap<>();

  TimeRules(Source in) {
    this.in = in;
    zone = new SessionZone(in);
  }

  /** Whether one value of this type may be stored as several texts. */
  static boolean hasSpellings(Type type) {
    return type.kind().isTemporal() && type.kind() != Kind.DATE && type.origin() != Origin.FUNCTION;
  }

  /** The first collation that the statement names for these. */
  static String named(List<Term> all) {
    return all.stream().map(Term::collation).filter(it -> !it.isEmpty()).findFirst().orElse("");
  }

  /** With a collation of SQLite's, the client asks for the order of the texts. */
  private static boolean isAsText(Term it) {
    return !it.collation().isEmpty() && !it.collation().startsWith(TimeCollation.PREFIX);
  }

  /** The clause that sorts a value by its time; empty if it needs none. */
  String clause(Term it) {
    if (!hasSpellings(it.type()) || isAsText(it)) {
      return "";
    } else if (in.inSchema) {
      throw TypedSql.refusal(
          "in the schema, the order of a " + it.kind(),
          "datetime(x) or time(x), or x COLLATE BINARY for the text's order");
    }
    return " COLLATE " + collation(List.of(it));
  }

  /** Lets a value sort by its time. If only its order counts, the schema can have its seconds. */
  void sort(Term it, boolean onlyOrder) {
    if (in.inSchema && onlyOrder && hasSpellings(it.type()) && !isAsText(it)) {
      toSeconds(it, it.kind());
    } else if (!clause(it).isEmpty()) {
      in.replace(it, "(" + in.text(it) + ")" + clause(it));
    }
  }

  private void toSeconds(Term it, Kind kind) {
    String text = in.text(it);
    if (text.matches("'[^']*'")) { // SQLite reads fewer zones than a client may write.
      text = "'" + Functions.apply("UTC", TokenEditor.unquoted(text), 0L) + "'";
    }
    in.replace(it, SECONDS.formatted(text, kind == Kind.TIME ? 9 : 20));
  }

  private String collation(List<Term> all) {
    Kind kind = Kind.widest(all);
    String named = named(all);
    if (kind == Kind.TIME) {
      return TimeCollation.TROUPE_TIME_OF_DAY.name();
    } else if (zone.decides(all)) {
      return TimeCollation.TROUPE_TIME_LOCAL.name();
    } else if (!named.isEmpty()
        && !named.equals(TimeCollation.TROUPE_TIME_TEXT.name())
        && (kind != Kind.TIMESTAMPTZ || in.declarations.hasOwnZone())) {
      return named;
    }
    boolean utc =
        kind == Kind.TIMESTAMPTZ
            || all.stream().anyMatch(it -> it.type().origin() == Origin.UTC_COLUMN);
    return (utc ? TimeCollation.TROUPE_TIME_UTC : in.declarations.storedZone()).name();
  }

  /** Compares the first with the others. The whole is null unless it may get a range. */
  void compare(String operator, List<Term> all, Term whole) {
    Kind kind = widest(all);
    Term left = all.get(0);
    List<Term> others = all.stream().filter(it -> !it.kind().isTemporal()).toList();
    long numbers = others.stream().filter(it -> it.kind().isNumber()).count();
    if (all.stream().anyMatch(TimeRules::isAsText)) {
      if (left.kind() == Kind.DATE
          && operator.equals(">=")
          && kind == Kind.TIMESTAMPTZ
          && !in.inSchema) {
        convert(all.get(1), Kind.DATE); // The port's range for a time must include its day.
      } else if (zone.appliesTo(left) && operator.matches("[<>]=")) {
        widen(all.get(1), operator.equals(">=") ? "EARLIEST" : "LATEST");
      }
    } else if (numbers > 0 && (numbers == others.size() || !operator.endsWith("IN"))) {
      all.stream().filter(it -> it.kind().isTemporal()).forEach(this::requireNumber);
    } else {
      if (named(all).isEmpty() && all.stream().anyMatch(it -> it.kind() == Kind.DATE)) {
        all.forEach(this::requireUtc);
      }
      Kind met = typeOfUntyped(operator, all);
      // The port reads a value for a column itself, in each form that older rows may have.
      List<Term> peers = left.kind().isTemporal() ? List.of(left) : all.subList(1, all.size());
      boolean stored = peers.stream().allMatch(it -> it.kind() == met && it.type().isStored());
      others.forEach(it -> read(it, met, stored && !in.isView && !in.inSchema && isSingle(it)));
      if (differInSpelling(all, kind)) {
        byTime(operator, all, whole);
      }
    }
  }

  /** The port's range for a time without a zone lies around that time in UTC. */
  private void widen(Term bound, String end) {
    String text = in.text(bound);
    if (text.startsWith("coalesce(") && text.contains(TimeCollation.TROUPE_TIME_LOCAL.name())) {
      in.replace(bound, Functions.call(end, text, 0));
    }
  }

  /**
   * PostgreSQL takes each pair of BETWEEN and CASE alone, but some of the values of IN together.
   */
  private static Kind typeOfUntyped(String operator, List<Term> all) {
    Kind left = all.get(0).kind();
    if (left.isTemporal() && !operator.endsWith("IN")) {
      return left;
    } else if (all.stream().anyMatch(it -> it.kind() == Kind.UNKNOWN)
        && left != Kind.widest(all)
        && all.stream().map(Term::kind).filter(Kind::isTemporal).distinct().count() > 1) {
      throw TypedSql.refusal(
          "a value without a type among times of several types", "it with ::date or ::timestamptz");
    }
    return Kind.widest(all);
  }

  /** Whether it is no more than a parameter, or a literal with a zone. */
  private boolean isSingle(Term it) {
    return it.first() < 0 || in.text(it).matches("[( ]*(\\?\\d+|'[^']{10,}[-+Z][\\d:]*')[) ]*");
  }

  /** A text that is declared so stays one. */
  private static boolean differInSpelling(List<Term> all, Kind kind) {
    return all.stream().noneMatch(it -> it.kind() == Kind.TEXT || it.kind() == Kind.OTHER)
        && all.stream()
            .anyMatch(
                it -> hasSpellings(it.type()) || (it.kind().isTemporal() && it.kind() != kind));
  }

  private void byTime(String operator, List<Term> all, Term whole) {
    Term left = all.get(0);
    if (in.inSchema) {
      // The schema seeks an equal literal by its text, for which the port keeps that text.
      if (operator.matches("[<>]=?|.*BETWEEN")
          || all.stream().allMatch(it -> it.kind().isTemporal())) {
        all.forEach(it -> toSeconds(it, Kind.widest(all)));
      }
      return;
    }
    String collation = collation(all);
    String range = whole == null || !named(all).isEmpty() ? "" : range(operator, all);
    if (zone.decides(all)) {
      boolean forDay = all.stream().anyMatch(it -> it.kind() == Kind.DATE);
      all.stream().filter(it -> it.kind() == Kind.TIMESTAMPTZ).forEach(it -> zone.move(it, forDay));
    }
    if (whole != null
        && operator.endsWith("BETWEEN")
        && left.kind() == Kind.TIMESTAMP
        && Kind.widest(all) != left.kind()) {
      in.replace(
          whole,
          "(%s%s(%s AND %s))"
              .formatted(
                  range,
                  operator.replace("BETWEEN", ""),
                  pair(left, ">=", all.get(1)),
                  pair(left, "<=", all.get(2))));
      return;
    }
    in.replace(left, "(" + in.text(left) + ") COLLATE " + collation);
    if (!range.isEmpty()) {
      in.replace(whole, "(" + range + in.text(whole) + ")");
    }
  }

  /** One end of a BETWEEN whose ends read a time without a zone differently. */
  private String pair(Term left, String sign, Term right) {
    return "(%s) COLLATE %s %s (%s)"
        .formatted(in.text(left), collation(List.of(left, right)), sign, in.text(right));
  }

  /** No index has our collations, so a column also gets the range of texts that holds the times. */
  private String range(String operator, List<Term> all) {
    Term left = all.get(0);
    Term right = all.get(1);
    return switch (operator) {
      case "<", "<=" -> ordered(left, right);
      case ">", ">=" -> ordered(right, left);
      case "=", "==" -> ordered(left, right) + ordered(right, left);
      case "BETWEEN" -> ordered(right, left) + ordered(left, all.get(2));
      default -> "";
    };
  }

  private String ordered(Term low, Term high) {
    boolean clock = low.kind() == Kind.TIME || high.kind() == Kind.TIME;
    return bound(high, ">=", clock ? "EARLIEST_CLOCK" : "EARLIEST", low)
        + bound(low, "<=", clock ? "LATEST_CLOCK" : "LATEST", high);
  }

  private String bound(Term column, String sign, String end, Term other) {
    String value = in.text(other);
    return column.type().isStored()
            && column.type().origin() != Origin.ZONED_COLUMN
            && !in.text(column).contains("(")
            && !value.matches("(?is).*random.*")
        ? "%s COLLATE BINARY %s %s AND "
            .formatted(
                in.text(column), sign, Functions.call(end, value, zone.applies() ? ZONE_MARGIN : 0))
        : "";
  }

  /** SQLite also keeps times as numbers, and only the row shows whether this one is. */
  private void requireNumber(Term it) {
    if (in.inSchema || !it.type().isStored()) {
      throw Operations.refusal("comparing a number", it.kind());
    }
    in.replace(it, Functions.call("STORED_NUMBER", in.text(it), 0));
  }

  private static Kind widest(List<Term> all) {
    Kind kind = Kind.widest(all);
    if (kind != Kind.TIME && all.stream().anyMatch(it -> it.kind() == Kind.TIME)) {
      throw Operations.refusal("mixing a TIME", kind);
    }
    return kind;
  }

  Type common(List<Term> all) {
    Kind kind = widest(all);
    Set<Type> types = new HashSet<>();
    for (Term it : all) {
      if (it.kind().isNumber()) {
        all.stream().filter(each -> each.kind().isTemporal()).forEach(this::requireNumber);
        return Type.of(Kind.OTHER);
      }
      read(it, kind, false);
      if (kind == Kind.TIMESTAMP
          && it.kind() == Kind.UNKNOWN
          && !in.inSchema
          && it.first() >= 0
          && all.stream().noneMatch(each -> each.kind() == kind && each.type().isStored())) {
        convert(
            it, kind); // Beside a column it keeps its zone, as it would if it were stored there.
      }
      types.add(it.type());
    }
    if (types.stream().noneMatch(it -> it.origin() == Origin.COLUMN)) {
      types.removeIf(it -> !it.kind().isTemporal());
    }
    return types.size() == 1 ? types.iterator().next() : Type.of(kind);
  }

  /** Gives a literal or a parameter the type that it meets. */
  private void read(Term it, Kind kind, boolean isRead) {
    if (it.kind() != Kind.UNKNOWN) {
      return;
    }
    requireIso(it);
    int parameter = in.tokens.parameter(it.first());
    boolean day = kind == Kind.DATE;
    if (parameter > 0 && isDayByParameter.computeIfAbsent(parameter, key -> day) != day) {
      throw TypedSql.refusal(
          "one parameter as a date and as a time",
          "$1::date or $1::timestamptz, or two parameters");
    } else if (kind == Kind.TIME ? it.first() >= 0 : day && !isRead) {
      convert(it, kind);
    }
  }

  /** PostgreSQL begins a day in the session's zone, which the schema does not have. */
  private void requireUtc(Term it) {
    if (it.kind() == Kind.TIMESTAMPTZ
        && it.type().isStored()
        && in.declarations.hasOwnZone()
        && in.inSchema) {
      throw TypedSql.refusal(
          "in the schema, the day of a TIMESTAMPTZ in the session's zone",
          "date(x, '+09:00') with that zone's offset, or SET TIME ZONE 'UTC'");
    }
  }

  private void requireIso(Term it) {
    if (it.kind() == Kind.UNKNOWN && it.first() >= 0 && in.text(it).matches("'[^']*'")) {
      TimeTexts.requireIso(TokenEditor.unquoted(in.text(it)));
    }
  }

  private void convert(Term it, Kind kind) {
    String text = in.text(it);
    if (text.matches("'[^']*'")) {
      in.replace(it, "'" + Functions.apply(kind.name(), TokenEditor.unquoted(text), 0L) + "'");
    } else if (!in.inSchema) {
      in.replace(it, Functions.call(kind.name(), text, it.kind() == Kind.UNKNOWN ? 1 : 0));
    } else {
      throw TypedSql.refusal("in the schema, a text as a " + kind, "date(x) or time(x)");
    }
  }

  /** Takes the arguments of date(). With a modifier of hours, the client counts from UTC. */
  void toDay(List<Term> all) {
    Term it = all.get(0);
    if (it.first() < 0
        || !all.stream().skip(1).allMatch(by -> in.text(by).matches("(?is).*(day|month|year).*"))) {
      return;
    }
    if (in.text(it).equalsIgnoreCase("'now'")) {
      zone.toToday(it);
    } else if (zone.appliesTo(it)) {
      zone.move(it, true);
      convert(it, Kind.DATE);
    } else {
      dropZone(it, Kind.DATE);
    }
  }

  /** The port has checked the parameters. */
  private void requireValid(Term it, Kind column) {
    String text = in.text(it);
    int isDay = column == Kind.DATE ? 1 : 0;
    if (text.matches("'[^']*'")) {
      TimeTexts.apply("VALID", TokenEditor.unquoted(text), isDay);
    } else if (!in.inSchema && !text.startsWith("?")) {
      in.replace(it, Functions.call("VALID", text, isDay));
    }
  }

  /** A TIMESTAMP has the day and hour that its client wrote, which SQLite would move to UTC. */
  void dropZone(Term it, Kind part) {
    if (it.kind() != Kind.TIMESTAMP
        || in.declarations.storedZone() == TimeCollation.TROUPE_TIME_UTC) {
      return;
    } else if (!in.inSchema) {
      convert(it, part);
    } else if (part == Kind.DATE) {
      in.replace(
          it,
          "iif(typeof(%1$s) = 'text', substr(CAST(%1$s AS TEXT), 1, 10), %1$s)"
              .formatted(in.text(it)));
    }
  }

  /** Rounds the seconds for a column such as TIMESTAMP(0). SQLite's own clock has whole ones. */
  void round(Term value, Type column) {
    if (column.kind().isTemporal() && column.scale() >= 0 && !in.inSchema) {
      in.replace(value, Functions.call("SECONDS", in.text(value), column.scale()));
    }
  }

  /** In a TIMESTAMPTZ, the clock needs a zone to be told from a client's local time. */
  private boolean dependsOnZone(Term instant, Kind column) {
    return switch (column) {
      case DATE, TIME -> true;
      case TIMESTAMP -> instant.type().isStored();
      case TIMESTAMPTZ ->
          instant.first() >= 0 && in.text(instant).equalsIgnoreCase("CURRENT_TIMESTAMP");
      default -> false;
    };
  }

  void store(Term value, Kind column) {
    requireIso(value);
    Kind kind = value.kind();
    boolean isPart = column == Kind.DATE || column == Kind.TIME;
    if (isPart) {
      requireUtc(value);
    }
    if (kind == Kind.UNKNOWN && value.first() >= 0) {
      requireValid(value, column);
    } else if (zone.appliesTo(value) && dependsOnZone(value, column)) {
      zone.move(value, true);
    }
    if (kind == column || kind == Kind.NULL) {
      return;
    } else if (column.isNumber()
        || (kind == Kind.TIME && column.isTemporal())
        || (isPart && (kind == Kind.DATE || kind.isNumber()))) {
      throw Operations.refusal(
          "mixing " + (column.isNumber() ? column : kind), column.isNumber() ? kind : column);
    } else if (column == Kind.DATE && kind == Kind.TIMESTAMP && in.inSchema) {
      in.replace(value, "(date(substr(CAST(" + in.text(value) + " AS TEXT), 1, 10)))");
    } else if (isPart
        && kind == Kind.TIMESTAMPTZ
        && (in.inSchema || !in.declarations.hasOwnZone())) {
      String text = in.text(value);
      in.replace(
          value,
          in.inSchema
              ? "(" + column + "(" + text + "))"
              : Functions.call(column.name(), Functions.call("UTC", text, 0), 0));
    } else if (isPart) {
      convert(value, column);
    } else if (column == Kind.TIMESTAMP
        && kind == Kind.TIMESTAMPTZ
        && !in.inSchema
        && !in.declarations.hasOwnZone()
        && !in.text(value).matches("(?is)['?].*|CURRENT_TIMESTAMP")) {
      in.replace(value, Functions.call("WITH_UTC", in.text(value), 0));
    }
  }
}
