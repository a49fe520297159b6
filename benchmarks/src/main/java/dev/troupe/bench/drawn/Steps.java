package dev.troupe.bench.drawn;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws single operators, and adds them to a query. */
record Steps(Dice dice, Relation rows) {

  /** A declared condition or a lambda, which keeps about this share of a rising column's rows. */
  void range(Column column, double share) {
    Code min = column.quantile(1 - share);
    String condition = column.name() + " >= " + min.sql();
    if (!column.type().isNumber() || column.type() == Type.DECIMAL || dice.chance(0.5)) {
      String java =
          (column.optional() ? "present(atLeast(#))" : "atLeast(#)").replace("#", min.java());
      rows.step("where", "where(" + rows.reference(column) + ", " + java + ")", where(condition));
    } else {
      filter("filter", column, "# >= " + min.java(), condition);
    }
  }

  void search(Column column) {
    String word = dice.among(Type.WORDS);
    boolean begins = dice.chance(0.3);
    String java = "#." + (begins ? "startsWith" : "contains") + "(\"" + word + "\")";
    String like = column.name() + " LIKE '" + (begins ? "" : "%") + word + "%'";
    filter("text filter", column, java, like);
  }

  private void filter(String title, Column column, String test, String condition) {
    String java = applied(column, test) + (column.optional() ? ".orElse(false)" : "");
    rows.step(title, "filter(r -> " + java + ")", where(condition));
  }

  private static String where(String condition) {
    return "SELECT * FROM @ WHERE " + condition;
  }

  /** A lambda that computes one column anew. */
  void map(Column column) {
    Code code =
        switch (column.type()) {
          case INT, LONG -> new Code("# * 3L + 1", "CAST(# AS BIGINT) * 3 + 1");
          case DECIMAL -> new Code("#.add(BigDecimal.TEN)", "# + 10");
          case DOUBLE -> new Code("# * 1.19", "# * 1.19e0");
          case DATE -> new Code("#.getYear()", "year(#)");
          case TIME -> new Code("#.plusSeconds(3600)", "# + INTERVAL 1 HOUR");
          case FLAG -> new Code("!#", "NOT #");
          case NAME -> new Code("#.toUpperCase(Locale.ROOT)", "upper(#)");
          case TEXT -> new Code("#.length()", "length(#)");
        };
    Column made =
        switch (column.type()) {
          case INT -> column.as(Type.LONG);
          case DATE, TEXT -> column.as(Type.INT);
          default -> column;
        };
    String computed = code.sql().replace("#", column.name()) + " AS " + column.name();
    List<Column> all = rows.columns();
    String values = Column.list(all, c -> c.equals(column) ? applied(c, code.java()) : value(c));
    rows.step(
        "map",
        "map(r -> new @(" + values + "))",
        "SELECT " + Column.list(all, c -> c.equals(column) ? computed : c.name()) + " FROM @",
        all.stream().map(c -> c.equals(column) ? made : c).toList());
  }

  static String value(Column column) {
    return "r." + column.name() + "()";
  }

  private static String applied(Column column, String function) {
    return column.optional()
        ? value(column) + ".map(v -> " + function.replace("#", "v") + ")"
        : function.replace("#", value(column));
  }

  /** An aggregate, with the column that it makes. */
  record Measure(String name, Code code, Column result) {}

  Measure measure(Column column) {
    String name = dice.oneOf("sum", "sum", "sum", "mean", "mean", "min", "max");
    boolean widened = name.equals("sum") && column.type() == Type.INT;
    Type type = name.equals("mean") ? Type.DOUBLE : widened ? Type.LONG : column.type();
    String function = widened ? "r -> (long) " + value(column) : rows.reference(column);
    String java =
        column.optional()
            ? "ofPresent(%s, %s((%s v) -> %sv))"
                .formatted(
                    rows.reference(column), name, column.type().boxed, widened ? "(long) " : "")
            : name + "(" + function + ")";
    String sql =
        name.equals("mean")
            ? "avg(CAST(# AS DOUBLE))"
            : "CAST(" + name + "(#) AS " + type.sql + ")";
    Column result = Column.of(name + "_" + column.name(), type, column.optional());
    return new Measure(
        name, new Code(java, sql.replace("#", column.name())), result.roundedIfDouble());
  }

  static Measure count() {
    return new Measure("count", new Code("count()", "count(*)"), Column.of("n", Type.LONG, false));
  }

  Measure countDistinct(Column column) {
    String java = "countDistinct(" + rows.reference(column) + ")";
    Code code = new Code(java, "count(DISTINCT " + column.name() + ")");
    return new Measure("distinct count", code, Column.of("different", Type.LONG, false));
  }

  void aggregate(List<Column> keys, List<Measure> measures) {
    List<Column> next = new ArrayList<>(keys);
    List<String> selected = new ArrayList<>(keys.stream().map(Column::name).toList());
    for (Measure measure : measures) {
      next.add(measure.result());
      selected.add(measure.code().sql() + " AS " + measure.result().name());
    }
    String java = String.join(", ", measures.stream().map(m -> m.code().java()).toList());
    String grouped = keys.isEmpty() ? "" : " GROUP BY " + Column.list(keys, Column::name);
    rows.step(
        String.join("+", measures.stream().map(Measure::name).toList()) + by(keys),
        groupBy(keys) + "aggregate(@.class, " + java + ")",
        "SELECT " + String.join(", ", selected) + " FROM @" + grouped,
        next);
  }

  static String by(List<Column> keys) {
    return keys.isEmpty() ? "" : " by " + Column.list(keys, Steps::told).replace(", ", " and ");
  }

  private static String told(Column key) {
    return key.values()
        + (key.skew() > 1 ? " skewed " : " ")
        + key.type().name().toLowerCase(Locale.ROOT)
        + "s";
  }

  /** The call with its dot; nothing for no keys. */
  String groupBy(List<Column> keys) {
    return switch (keys.size()) {
      case 0 -> "";
      case 1 -> "groupBy(" + rows.reference(keys.get(0)) + ").";
      default ->
          "groupBy(r -> new " + rows.declare(keys) + "(" + Column.list(keys, Steps::value) + ")).";
    };
  }

  /** An order by a column, and by the rows' numbers in a tie. */
  Code order(Column column, Column id) {
    boolean down = dice.chance(0.5);
    return new Code(
        "%s(%s).thenAscending(%s)"
            .formatted(
                down ? "descending" : "ascending", rows.reference(column), rows.reference(id)),
        "ORDER BY " + column.name() + (down ? " DESC" : "") + " NULLS LAST, id");
  }

  /**
   * Joins with a lookup, which is broadcast if it is small. Returns whether that adds its label.
   */
  boolean join(Column key, Input lookup) {
    String kind = dice.oneOf("join", "join", "join", "leftJoin", "semiJoin", "antiJoin");
    int grade = dice.oneOf(0, 0, 50, 90);
    String right = rows.read(lookup, lookup.columns);
    String record = right.replaceAll(".* (\\w+)\\.class.*", "$1");
    right += grade > 0 ? ".where(" + record + "::grade, atLeast(" + grade + "))" : "";
    right += lookup.rows <= 100_000 ? ".broadcast()" : "";
    String call = "%s(%s, %s, %s::id".formatted(kind, right, rows.reference(key), record);
    String other = grade > 0 ? "(SELECT * FROM t1 WHERE grade >= " + grade + ") l" : "t1 l";
    String on = " JOIN " + other + " ON q.ref = l.id";
    String title = kind + " with " + lookup.rows;
    if (kind.equals("semiJoin") || kind.equals("antiJoin")) {
      rows.step(title, call + ")", "SELECT * FROM @ " + kind.substring(0, 4) + on);
      return false;
    }
    boolean outer = kind.equals("leftJoin");
    List<Column> next = new ArrayList<>(rows.columns());
    next.add(
        new Column("label", Type.NAME, lookup.columns.get(1).values(), 1, outer ? 1 : 0, false));
    String label = outer ? "l.map(" + record + "::label)" : "l.label()";
    rows.step(
        title,
        call
            + ", (r, l) -> new @("
            + Column.list(rows.columns(), Steps::value)
            + ", "
            + label
            + "))",
        "SELECT q.*, l.label FROM @" + (outer ? " LEFT" : "") + on,
        next);
    return true;
  }
}
