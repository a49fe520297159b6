package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.expressions.Tables.Column;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads writes and definitions, and tells {@link Operations} which column stores each value. */
final class StatementReader {
  private static final String[] CONSTRAINTS =
      "CONSTRAINT PRIMARY NOT NULL UNIQUE CHECK DEFAULT COLLATE REFERENCES GENERATED AS FOREIGN ,"
          .split(" ", -1);

  /** The statement that must run before the one that was read; mostly empty. */
  String before = "";

  private final Map<Integer, String> checks = new HashMap<>();
  private final Source in;
  private final Tables tables;
  private final QueryReader queries;
  private final ExpressionReader expressions;
  private final Operations operations;

  StatementReader(Source in, Tables tables) {
    this.in = in;
    this.tables = tables;
    queries = new QueryReader(in, tables);
    expressions = queries.expressions;
    operations = queries.operations;
  }

  /** Returns the text that is to run. */
  String read() {
    String original = in.edited();
    if (in.take("EXPLAIN") && in.take("QUERY")) {
      in.expect("PLAN");
    }
    if (in.take("CREATE", "ALTER")) {
      return definition() ? in.edited() : original;
    } else if (queries.comes() || in.is("INSERT", "REPLACE", "UPDATE", "DELETE")) {
      statement();
    }
    return in.edited();
  }

  private void statement() {
    Scope around = queries.scope;
    queries.scope = new Scope(around);
    queries.with();
    if (queries.comes()) {
      queries.query();
    } else {
      write();
    }
    in.expect("", ";");
    queries.scope = around;
  }

  private void write() {
    String verb = in.name();
    in.at += in.is("OR") ? 2 : 0;
    in.take("INTO", "FROM");
    String table = in.tableName();
    List<Column> columns = queries.target(table);
    String alias = in.take("AS") ? in.name() : table;
    in.at += in.is("INDEXED") ? 3 : in.is("NOT") ? 2 : 0;
    if (verb.equals("INSERT") || verb.equals("REPLACE")) {
      rows(columns, new UncheckedKeys(in, tables, table, ""));
    }
    Scope around = queries.scope;
    around.add("EXCLUDED", columns, List.of());
    around.add(table, columns, List.of());
    queries.scope = new Scope(around);
    queries.scope.add(alias, columns, List.of());
    do {
      if (in.take("ON")) {
        in.skipTo("DO"); // The target must keep the text of its index.
        in.at += 2;
      }
      if (in.take("SET")) {
        int set = in.at - 1;
        Map<String, Term> values = new HashMap<>();
        queries.afterFrom(() -> in.list(() -> assignment(columns, values)));
        UncheckedKeys keys = new UncheckedKeys(in, tables, table, alias);
        keys.respell(columns, values);
        in.append(set, keys.further(columns, values));
        queries.joinConditions();
      }
      expressions.condition("WHERE");
    } while (in.is("ON"));
    if (in.take("RETURNING")) {
      queries.results(false, false);
    }
    queries.orderAndLimit(List.of());
  }

  private static List<Column> named(List<Column> columns, List<String> names) {
    return names.isEmpty()
        ? columns.stream().filter(it -> !it.hidden() && !it.generated()).toList()
        : names.stream()
            .map(it -> new Column(it, Term.of(Scope.find(columns, it).orElse(Type.of(Kind.OTHER)))))
            .toList();
  }

  private Term assignment(List<Column> columns, Map<String, Term> values) {
    List<Column> targets = named(columns, in.is("(") ? in.names() : List.of(in.name()));
    in.expect("=", "==");
    Term value = expressions.expression();
    values.putAll(store(operations, value.values(), targets));
    return value;
  }

  /** Returns the values by the names of their columns. */
  private Map<String, Term> store(Operations rules, List<Term> values, List<Column> targets) {
    queries.requireWidth(values, targets.size());
    Map<String, Term> all = new HashMap<>();
    for (int i = 0; i < values.size(); i++) {
      rules.store(values.get(i), targets.get(i).value().type());
      all.put(Tables.upper(targets.get(i).name()), values.get(i));
    }
    return all;
  }

  private void rows(List<Column> columns, UncheckedKeys keys) {
    List<Column> types = named(columns, in.names());
    int first = in.at;
    in.skipTo("UNION", "INTERSECT", "EXCEPT");
    boolean compound = !in.is("", ";");
    in.at = first;
    if (in.take("DEFAULT")) {
      in.expect("VALUES");
    } else if (!compound && in.take("VALUES")) {
      do {
        keys.respell(
            types, store(operations, queries.row().stream().map(Column::value).toList(), types));
      } while (in.take(","));
    } else {
      storeResults(queries.query(), types, in.since(first), keys.table());
    }
  }

  /** A query around it converts them, as its DISTINCT and ORDER BY must see the values before. */
  private void storeResults(List<Column> results, List<Column> types, Term query, String table) {
    queries.requireWidth(results, types.size());
    String names =
        IntStream.range(0, types.size()).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
    Source list = new Source(names, in.declarations);
    list.inSchema = in.inSchema;
    List<Term> values =
        IntStream.range(0, types.size())
            .mapToObj(i -> new Term(results.get(i).value().type(), 2 * i, 2 * i))
            .toList();
    new UncheckedKeys(list, tables, table, "")
        .respell(types, store(new Operations(list), values, types));
    if (!list.edited().equals(names)) {
      in.replace(
          query,
          "WITH troupe_rows(%s) AS (%s) SELECT %s FROM troupe_rows WHERE 1"
              .formatted(names, in.text(query), list.edited()));
    }
  }

  /** False if it keeps its text: a view is rewritten at each use, and upserts repeat an index. */
  private boolean definition() {
    in.isKey = in.is("UNIQUE");
    in.take("TEMP", "TEMPORARY", "UNIQUE");
    String kind = in.name();
    boolean mayExist = in.take("IF") && in.take("NOT") && in.take("EXISTS");
    String name = in.tableName();
    if (mayExist && tables.has(name)) {
      return false;
    }
    switch (kind) {
      case "TABLE" -> table(name);
      case "TRIGGER" -> trigger();
      case "INDEX" -> index();
      case "VIEW" -> {
        return view();
      }
      default -> {}
    }
    return !kind.equals("INDEX");
  }

  private boolean view() {
    in.names();
    in.expect("AS");
    try {
      queries.query();
      return false;
    } catch (Source.Unreadable beforeItsTables) {
      return false; // Each use checks it again.
    }
  }

  private void index() {
    in.expect("ON");
    String table = in.tableName();
    queries.scope.add(table, tables.columns(table), List.of());
    in.expect("(");
    do {
      Term key = expressions.expression();
      if (in.isKey && key.kind() == Kind.FOREIGN) {
        operations.sorted(key);
      }
      in.take("ASC", "DESC");
    } while (in.take(","));
    in.expect(")");
    expressions.condition("WHERE");
  }

  private void trigger() {
    in.skipTo("ON");
    in.expect("ON");
    List<Column> columns = queries.target(in.tableName());
    in.inSchema = true;
    queries.scope.add("NEW", columns, List.of());
    queries.scope.add("OLD", columns, List.of());
    in.skipTo("WHEN", "BEGIN");
    expressions.condition("WHEN");
    in.expect("BEGIN");
    while (!in.take("END")) {
      statement();
    }
  }

  private void table(String name) {
    if (in.take("AS")) {
      copy(name, in.at);
      return;
    } else if (in.take("ADD")) {
      in.take("COLUMN");
      queries.scope.add(name, tables.columns(name), List.of());
    } else if (!in.take("(")) {
      return;
    }
    in.inSchema = true;
    int first = in.at;
    List<Column> columns = in.list(() -> column(name));
    queries.scope.add(name, columns, List.of());
    in.at = first;
    columns.forEach(this::constraints);
    // Behind the client's own constraints, none of these takes the name of one of ours.
    checks.forEach(in::append);
  }

  /** CREATE TABLE AS would lose the declarations, so it becomes CREATE TABLE and INSERT. */
  private void copy(String name, int query) {
    List<Column> results = queries.query();
    List<Type> types = results.stream().map(it -> it.value().type()).toList();
    in.expect("");
    if (!in.tokens.keyword(0).equals("CREATE")
        || types.stream().noneMatch(it -> it.kind().isGuarded())) {
      return;
    }
    List<SqlColumn> described = tables.describe(in.tokens.written(query, in.tokens.size() - 1));
    queries.requireWidth(described, types.size());
    List<String> columns = new ArrayList<>();
    List<Column> targets = new ArrayList<>();
    for (SqlColumn it : described) {
      Type type = types.get(columns.size());
      boolean keeps =
          type.isStored()
              && type.origin() != Type.Origin.UTC_COLUMN
              && !it.declaredType().isEmpty();
      String declaration = keeps ? it.declaredType() : type.declaration();
      String column = Scope.quoted(it.name());
      if (type.kind().isGuarded()) {
        ColumnTypes.requireListed(declaration);
      }
      boolean checks = in.declarations.checksTypes() && type.kind().compareTo(Kind.UUID) >= 0;
      columns.add(
          column + " " + declaration + (checks ? ColumnTypes.constraint(column, declaration) : ""));
      targets.add(new Column(it.name(), Term.of(Type.declared(declaration))));
    }
    storeResults(
        results, targets, new Term(Type.of(Kind.OTHER), query, in.tokens.size() - 1), name);
    before = in.tokens.written(0, query - 2) + " (" + String.join(", ", columns) + ")";
    in.replace(
        new Term(Type.of(Kind.OTHER), 0, query - 1), "INSERT INTO " + in.tokens.text(query - 2));
  }

  /** A table's constraint counts as a column without a name. */
  private Column column(String table) {
    int first = in.at;
    String name = in.is(CONSTRAINTS) ? "" : in.name();
    int type = in.at;
    in.skipTo(CONSTRAINTS);
    String declaration = in.at == type ? "" : in.text(in.since(type));
    // pgbench fills its rows with a CHAR that nobody reads.
    if (!table.startsWith("PGBENCH_") || !name.equals("FILLER")) {
      ColumnTypes.requireListed(declaration);
    }
    int constraints = in.at;
    in.skipTo(",");
    String own = in.tokens.written(first, Math.max(first, in.at - 1));
    String check = ColumnTypes.constraint(in.tokens.text(first), declaration);
    boolean isRowid = declaration.equalsIgnoreCase("INTEGER") && has(constraints, "PRIMARY");
    boolean generated = has(constraints, "AS");
    if (in.declarations.checksTypes()
        && !isRowid
        && !generated
        && !own.contains(check.split(" CHECK ", 2)[0])) {
      checks.put(in.at - 1, check);
      if (in.tokens.keyword(in.at + 1).equals("CHECK")) { // SQLite would give it the name of ours.
        checks.put(in.at, " CONSTRAINT " + Scope.quoted(table.toLowerCase(Locale.ROOT) + "_check"));
      }
    }
    return new Column(name, Term.of(Type.requested(declaration).from(Type.Origin.COLUMN)));
  }

  private boolean has(int first, String keyword) {
    int at = first;
    while (at < in.at && !in.tokens.keyword(at).equals(keyword)) {
      at = in.tokens.behind(at);
    }
    return at < in.at;
  }

  private void constraints(Column column) {
    do {
      in.skipTo("CHECK", "DEFAULT", "AS", "SET", ",");
      boolean isOurs = ColumnTypes.state(in.tokens.unquoted(in.at - 1)).isPresent();
      if (in.take("SET") || (isOurs && in.take("CHECK"))) {
        in.at = in.tokens.behind(in.at); // the action of a foreign key, or a type's own check
      } else if (in.take("CHECK")) {
        operations.truth(in.inParentheses(expressions::expression));
      } else if (in.take("DEFAULT", "AS")) {
        operations.store(
            in.is("(") ? in.inParentheses(expressions::expression) : expressions.single(),
            column.value().type());
      }
    } while (!in.take(",", ")", "", ";"));
  }
}
