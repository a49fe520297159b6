package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Declarations.StoredZone;
import dev.troupe.aurora.expressions.Type.Origin;
import dev.troupe.aurora.types.SqlType;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the type in which times are compared and stored. Their texts then sort as they do. */
final class TimeRules {
  final TimeConversions convert;
  private final Source in;
  private final Map<Integer, Boolean> isDayByParameter = new HashMap<>();

  TimeRules(Source in) {
    this.in = in;
    convert = new TimeConversions(in);
  }

  /** Compares the first with the others. The whole is null unless it may get a range. */
  void compare(String operator, List<Term> all, Term whole) {
    List<Term> times = all.stream().filter(it -> it.kind().isTemporal()).toList();
    long numbers = all.stream().filter(it -> it.kind().isNumber()).count();
    if (numbers > 0 && (numbers == all.size() - times.size() || !operator.endsWith("IN"))) {
      times.forEach(this::requireNumber);
      return;
    }
    Kind kind = widest(all);
    boolean hasText = all.stream().anyMatch(TimeRules::isText);
    boolean ofSqlite = times.stream().allMatch(it -> it.type().isOfSqlite());
    if (hasText && (in.inSchema || ofSqlite || kind.compareTo(Kind.TIMESTAMP) < 0)) {
      return;
    } else if (ofSqlite && kind == Kind.TIMESTAMPTZ && times.stream().allMatch(this::isCall)) {
      all.stream()
          .filter(it -> it.kind() == Kind.UNKNOWN)
          .forEach(it -> convert.call(convert.call(it, "ISO", ""), "LOCAL", ZoneOffset.UTC));
      return;
    }
    Type met = typeOfUntyped(operator, all);
    // In a zone without gaps the others can take a column's type, and it keeps its index.
    boolean keepsColumn =
        in.declarations.zone() instanceof ZoneOffset
            && kind == Kind.TIMESTAMPTZ
            && times.stream().anyMatch(it -> it.type().isStored())
            && all.stream().allMatch(it -> !it.type().isStored() || it.kind() == Kind.TIMESTAMP);
    boolean local =
        in.inSchema
            && times.stream().anyMatch(it -> it.kind() != Kind.TIMESTAMPTZ && it.type().isStored());
    Kind target = keepsColumn || (local && kind == Kind.TIMESTAMPTZ) ? Kind.TIMESTAMP : kind;
    if (met.origin() == Origin.COLUMN) {
      all.stream()
          .filter(it -> it.kind() == Kind.UNKNOWN && convert.isLiteral(it))
          .forEach(it -> convert.call(it, "STRICT", ""));
    }
    List<String> columns = new ArrayList<>();
    for (Term it : all) {
      String before = it.first() < 0 ? "" : in.text(it);
      if (it.kind() == Kind.UNKNOWN && target == Kind.DATE && met.isStored() && isSingle(it)) {
        // The port has read it in each form that a row may have, but may have left it its hour.
        requireOneType(convert.isLiteral(it) ? convert.call(it, "ISO", "") : it, Kind.DATE);
        if (met.origin() == Origin.COLUMN || !seeksForms(operator)) {
          convert.call(it, "DAY", "");
        }
      } else {
        convert.to(target, read(it, met));
      }
      boolean converted = !before.isEmpty() && !before.equals(in.text(it));
      if (converted && in.isKey) {
        throw TypedSql.refusal(
            "in a unique index, comparing " + before,
            "a time as the rows have it, such as 2024-03-01 09:00:00+00:00, or compare datetime(x)");
      }
      columns.add(converted && it.type().isStored() && !before.contains("(") ? before : "");
    }
    String range = whole == null || in.inSchema ? "" : range(operator, all, columns);
    if (!range.isEmpty()) {
      in.replace(whole, "(" + range + in.text(whole) + ")");
    }
  }

  /** Whether the port has surely put a value's day among the forms that it looks for. */
  private boolean seeksForms(String operator) {
    return operator.matches("==?|<>|!=")
        && in.declarations.parameters().stream()
            .noneMatch(it -> it == SqlType.TIMESTAMP || it == SqlType.TIMESTAMPTZ);
  }

  private static boolean isText(Term it) {
    return it.kind() == Kind.TEXT || it.kind() == Kind.OTHER || it.kind() == Kind.COPIED;
  }

  /** The results of datetime() are all in UTC, and an index may have them. */
  private boolean isCall(Term it) {
    return it.kind() == Kind.TIMESTAMPTZ
        && it.type().origin() != Origin.CLOCK
        && !(it.first() >= 0 && in.text(it).contains("subsec"));
  }

  /**
   * PostgreSQL takes each pair of BETWEEN and CASE alone, but some of the values of IN together.
   */
  private static Type typeOfUntyped(String operator, List<Term> all) {
    Term left = all.get(0);
    Kind widest = Kind.widest(all);
    if (left.kind().isTemporal() && !operator.endsWith("IN")) {
      return left.type();
    } else if (all.stream().anyMatch(it -> it.kind() == Kind.UNKNOWN)
        && left.kind() != widest
        && all.stream().map(Term::kind).filter(Kind::isTemporal).distinct().count() > 1) {
      throw TypedSql.refusal(
          "a value without a type among times of several types", "it with ::date or ::timestamptz");
    }
    return all.stream().filter(it -> it.kind() == widest).findFirst().orElseThrow().type();
  }

  /** Whether it is no more than a parameter, or a literal with a zone. */
  private boolean isSingle(Term it) {
    return !in.isView
        && !in.inSchema
        && (it.first() < 0 || in.text(it).matches("[( ]*(\\?\\d+|'[^']{10,}[-+Z][\\d:]*')[) ]*"));
  }

  /** Makes a time in its one spelling of a value that meets this type. */
  private Term read(Term it, Type met) {
    boolean isLocal = it.kind() == Kind.TIMESTAMP && it.type().origin() == Origin.PARAMETER;
    if (it.kind() == Kind.UNKNOWN) {
      requireOneType(it, met.kind());
      convert.call(it, "ISO", "");
    } else if (isText(it)) {
      StoredZone stored = in.declarations.storedZone();
      if (stored == StoredZone.UTC || it.type().origin() == Origin.UTC_COLUMN) {
        return convert.to(met.kind(), it, ZoneOffset.UTC);
      }
      boolean unsure = stored == StoredZone.CHECKED && in.declarations.hasOwnZone();
      boolean needsZone = unsure && met.kind() == Kind.TIMESTAMPTZ;
      return convert.to(met.kind(), needsZone ? convert.call(it, "ZONED", "") : it);
    } else if (!isLocal || met.origin() != Origin.UTC_COLUMN) {
      return it.type().hasSpellings() && it.kind() == Kind.TIMESTAMP
          ? convert.exact(it)
          : it.kind().isTemporal() ? it : it.as(met.kind());
    }
    return met.origin() == Origin.UTC_COLUMN
        ? convert.to(met.kind(), it, ZoneOffset.UTC)
        : convert.to(met.kind(), convert.asWritten(it, met));
  }

  /** The port cuts the hour from a parameter that it takes for a date. */
  private void requireOneType(Term it, Kind kind) {
    int parameter = in.tokens.parameter(it.first());
    boolean day = kind == Kind.DATE;
    if (parameter > 0 && isDayByParameter.computeIfAbsent(parameter, key -> day) != day) {
      throw TypedSql.refusal(
          "one parameter as a date and as a time",
          "$1::date or $1::timestamptz, or two parameters");
    }
  }

  /** No index has a converted column, so that also gets the range of texts around its times. */
  private String range(String operator, List<Term> all, List<String> columns) {
    return switch (operator) {
      case "<", "<=" -> ordered(all, columns, 0, 1);
      case ">", ">=" -> ordered(all, columns, 1, 0);
      case "=", "==" -> ordered(all, columns, 0, 1) + ordered(all, columns, 1, 0);
      case "BETWEEN" -> ordered(all, columns, 1, 0) + ordered(all, columns, 0, 2);
      default -> "";
    };
  }

  private String ordered(List<Term> all, List<String> columns, int low, int high) {
    return bound(columns.get(high), ">=", "EARLIEST", all.get(low))
        + bound(columns.get(low), "<=", "LATEST", all.get(high));
  }

  private String bound(String column, String sign, String end, Term other) {
    return column.isEmpty() || other.first() < 0 || in.text(other).matches("(?is).*random.*")
        ? ""
        : "%s %s %s AND ".formatted(column, sign, Functions.call(end, in.text(other), 0));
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
    List<Term> times = all.stream().filter(it -> it.kind().isTemporal()).toList();
    Type met = times.stream().filter(it -> it.kind() == kind).findFirst().orElseThrow().type();
    if (all.stream().anyMatch(it -> it.kind().isNumber())) {
      times.forEach(this::requireNumber);
      return Type.of(Kind.OTHER);
    } else if (all.stream().allMatch(it -> it.type().equals(met))) {
      return met;
    } else if (all.stream().anyMatch(TimeRules::isText)) {
      return Type.of(kind).from(Origin.UNCHECKED);
    }
    for (Term it : all) {
      if (it.kind() == Kind.UNKNOWN
          && kind == Kind.DATE
          && met.origin() == Origin.UNCHECKED_COLUMN
          && it.first() >= 0
          && isSingle(it)) {
        convert.call(
            convert.call(it, "ISO", ""), "DAY", ""); // It may be a form such as 2024-03-01 +01.
      } else {
        convert.to(kind, read(it, met));
      }
    }
    return Type.of(kind);
  }

  /** The type of date(), time() or datetime(). With a modifier of hours, a day counts from UTC. */
  Type function(String name, List<Term> all, Term whole) {
    Term it = all.isEmpty() ? whole.as(Kind.TIMESTAMPTZ) : all.get(0);
    boolean isNow = it.first() >= 0 && in.text(it).equalsIgnoreCase("'now'");
    boolean byDays =
        all.stream().skip(1).allMatch(by -> in.text(by).matches("(?is).*(day|month|year).*"));
    Kind kind = name.equals("DATETIME") ? Kind.TIMESTAMP : Kind.valueOf(name);
    if (it.kind() == Kind.TIMESTAMP && it.type().hasSpellings() && !in.inSchema) {
      convert.to(Kind.TIMESTAMP, it);
    } else if (kind == Kind.DATE && byDays && (isNow || all.isEmpty())) {
      in.replace(it, today());
    } else if (kind == Kind.DATE
        && byDays
        && it.kind() == Kind.TIMESTAMPTZ
        && it.first() >= 0
        && (in.declarations.hasOwnZone() || (in.inSchema && it.type().origin() == Origin.CLOCK))) {
      convert.to(Kind.DATE, it);
    } else {
      makeReadable(it);
    }
    if (kind == Kind.TIMESTAMP && it.kind() != Kind.TIMESTAMP && it.kind() != Kind.DATE) {
      boolean isMoment = isNow || it.kind() == Kind.TIMESTAMPTZ || it.kind().isNumber();
      return Type.of(Kind.TIMESTAMPTZ).from(isMoment ? Origin.FUNCTION : Origin.ANY_ZONE);
    }
    return Type.of(kind)
        .from(in.text(whole).contains("subsec") ? Origin.UNCHECKED : Origin.FUNCTION);
  }

  /** SQLite's date functions give NULL for some spellings of a moment, such as the zone +02. */
  void makeReadable(Term it) {
    if (it.kind() == Kind.TIMESTAMPTZ && !it.type().isOfSqlite() && !in.inSchema) {
      convert.to(Kind.TIMESTAMPTZ, it);
    }
  }

  /** A statement calculates it once, whereas CURRENT_DATE is asked for each row. */
  String today() {
    String zone = "'" + in.declarations.zone() + "'";
    return in.inSchema
        ? "CURRENT_DATE"
        : Functions.call("DATE", Functions.call("LOCAL", "CURRENT_TIMESTAMP", zone), 0);
  }

  void store(Term value, Type column) {
    Kind kind = value.kind();
    boolean isPart = column.kind() == Kind.DATE || column.kind() == Kind.TIME;
    if (column.kind().isNumber() || (isPart && kind.isNumber())) {
      boolean toNumber = column.kind().isNumber();
      throw Operations.refusal(
          "mixing " + (toNumber ? column.kind() : kind), toNumber ? kind : column.kind());
    } else if (!column.kind().isTemporal()
        || kind == Kind.NULL
        || kind.isNumber()
        || value.isAsText()) {
      return;
    }
    boolean isFree = !in.inSchema || convert.isLiteral(value);
    if (!kind.isTemporal() && isFree) {
      convert.call(value, "VALID", "");
    }
    // Its client reads a time with a zone as a moment, and any other as it wrote it.
    boolean keepsText = column.origin() == Origin.UTC_COLUMN;
    boolean differs = kind.isTemporal() && (kind != column.kind() || value.type().isOfSqlite());
    if (!keepsText && (isFree || differs)) {
      convert.to(column.kind(), convert.keepingItsMeaning(value, column));
    }
    if (column.scale() >= 0 && isFree) {
      convert.call(value, "SECONDS", column.scale());
    }
  }
}
