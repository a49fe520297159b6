package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.expressions.Tables.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads writes and definitions, and tells {@link Operations} which column stores each value. */
final class StatementReader {
  private static final String[] CONSTRAINTS =
      "CONSTRAINT PRIMARY NOT NULL UNIQUE CHECK DEFAULT COLLATE REFERENCES GENERATED AS FOREIGN ,"
          .split(" ", -1);

  /** The statement that must run before the one that was read; mostly empty. */
  String before = "";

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
      rows(columns);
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
        queries.afterFrom(() -> in.list(() -> assignment(columns)));
        queries.joinConditions();
      }
      expressions.condition("WHERE");
    } while (in.is("ON"));
    if (in.take("RETURNING")) {
      queries.results(false);
    }
    queries.orderAndLimit(List.of());
  }

  private static List<Type> types(List<Column> columns, List<String> names) {
    return names.isEmpty()
        ? columns.stream()
            .filter(it -> !it.hidden() && !it.generated())
            .map(it -> it.value().type())
            .toList()
        : names.stream().map(it -> Scope.find(columns, it).orElse(Type.of(Kind.OTHER))).toList();
  }

  private Term assignment(List<Column> columns) {
    List<Type> types = types(columns, in.is("(") ? in.names() : List.of(in.name()));
    in.expect("=", "==");
    Term value = expressions.expression();
    store(value.values(), types);
    return value;
  }

  private void store(List<Term> values, List<Type> types) {
    queries.requireWidth(values, types.size());
    for (int i = 0; i < values.size(); i++) {
      operations.store(values.get(i), types.get(i));
    }
  }

  private void rows(List<Column> columns) {
    List<Type> types = types(columns, in.names());
    int first = in.at;
    in.skipTo("UNION", "INTERSECT", "EXCEPT");
    boolean compound = !in.is("", ";");
    in.at = first;
    if (in.take("DEFAULT")) {
      in.expect("VALUES");
    } else if (!compound && in.take("VALUES")) {
      do {
        store(queries.row().stream().map(Column::value).toList(), types);
      } while (in.take(","));
    } else {
      storeResults(queries.query(), types, in.since(first));
    }
  }

  /** A query around it converts them, as its DISTINCT and ORDER BY must see the values before. */
  private void storeResults(List<Column> results, List<Type> types, Term query) {
    queries.requireWidth(results, types.size());
    String names =
        IntStream.range(0, types.size()).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
    Source list = new Source(names, in.declarations);
    list.inSchema = in.inSchema;
    for (int i = 0; i < types.size(); i++) {
      new Operations(list)
          .store(new Term(results.get(i).value().type(), 2 * i, 2 * i), types.get(i));
    }
    if (!list.edited().equals(names)) {
      in.replace(
          query,
          "WITH troupe_rows(%s) AS (%s) SELECT %s FROM troupe_rows WHERE 1"
              .formatted(names, in.text(query), list.edited()));
    }
  }

  /** False if it keeps its text: a view is rewritten at each use, and upserts repeat an index. */
  private boolean definition() {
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
      expressions.expression();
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
      copy(in.at);
      return;
    } else if (in.take("ADD")) {
      in.take("COLUMN");
      queries.scope.add(name, tables.columns(name), List.of());
    } else if (!in.take("(")) {
      return;
    }
    in.inSchema = true;
    int first = in.at;
    List<Column> columns = in.list(this::column);
    queries.scope.add(name, columns, List.of());
    in.at = first;
    columns.forEach(it -> constraints(it.value().type()));
  }

  /** CREATE TABLE AS would lose the declarations, so it becomes CREATE TABLE and INSERT. */
  private void copy(int query) {
    List<Type> types = queries.query().stream().map(it -> it.value().type()).toList();
    in.expect("");
    if (!in.tokens.keyword(0).equals("CREATE")
        || types.stream().noneMatch(it -> it.kind().isGuarded())) {
      return;
    }
    List<SqlColumn> described = tables.describe(in.tokens.written(query, in.tokens.size() - 1));
    queries.requireWidth(described, types.size());
    List<String> columns = new ArrayList<>();
    for (SqlColumn it : described) {
      Type type = types.get(columns.size());
      columns.add(
          Scope.quoted(it.name())
              + " "
              + (type.isStored() && !it.declaredType().isEmpty()
                  ? it.declaredType()
                  : type.declaration()));
    }
    before = in.tokens.written(0, query - 2) + " (" + String.join(", ", columns) + ")";
    in.replace(
        new Term(Type.of(Kind.OTHER), 0, query - 1), "INSERT INTO " + in.tokens.text(query - 2));
  }

  /** A table's constraint counts as a column without a name. */
  private Column column() {
    String name = in.is(CONSTRAINTS) ? "" : in.name();
    int type = in.at;
    in.skipTo(CONSTRAINTS);
    String declaration = in.at == type ? "" : in.text(in.since(type));
    in.skipTo(",");
    return new Column(name, Term.of(Type.requested(declaration)));
  }

  private void constraints(Type column) {
    do {
      in.skipTo("CHECK", "DEFAULT", "AS", "SET", ",");
      if (in.take("SET")) {
        in.at++; // the action of a foreign key
      } else if (in.take("CHECK")) {
        operations.truth(in.inParentheses(expressions::expression));
      } else if (in.take("DEFAULT", "AS")) {
        operations.store(
            in.is("(") ? in.inParentheses(expressions::expression) : expressions.single(), column);
      }
    } while (!in.take(",", ")", "", ";"));
  }
}
