package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Tables.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads queries, and follows types through their tables, views, subqueries and WITH clauses. */
final class QueryReader {
  private static final String[] JOINS =
      "JOIN NATURAL LEFT RIGHT FULL OUTER INNER CROSS ,".split(" ", -1);
  private static final String[] CLAUSES =
      "FROM WHERE GROUP HAVING WINDOW ORDER LIMIT UNION INTERSECT EXCEPT ON RETURNING"
          .split(" ", -1);

  private static final String[] COMPOUNDS = {"UNION", "INTERSECT", "EXCEPT"};

  final Operations operations;
  final ExpressionReader expressions;
  Scope scope = new Scope(null);

  private final Source in;
  private final Tables tables;

  /** The tokens that name a table without its schema. */
  private final List<Term> unqualified = new ArrayList<>();

  QueryReader(Source in, Tables tables) {
    this.in = in;
    this.tables = tables;
    operations = new Operations(in);
    expressions = new ExpressionReader(in, this, operations);
  }

  boolean comes() {
    return in.is("SELECT", "VALUES", "WITH");
  }

  List<Column> query() {
    return query(first -> {});
  }

  private List<Column> query(Consumer<List<Column>> onFirstPart) {
    Scope around = scope;
    Scope own = new Scope(around);
    scope = own;
    with();
    int select = in.at;
    List<FirstRows> plain = new ArrayList<>();
    List<List<Column>> parts = new ArrayList<>(part(own, plain::add));
    onFirstPart.accept(parts.get(0));
    boolean compared = false;
    while (in.take(COMPOUNDS)) {
      compared |= !in.take("ALL");
      parts.addAll(part(own, plain::add));
    }
    List<Column> results = parts.size() == 1 ? parts.get(0) : combined(parts, compared);
    List<Term> limits = orderAndLimit(results);
    if (parts.size() == 1 && !in.inSchema) {
      plain.forEach(it -> it.narrow(select, limits));
    }
    scope = around;
    return results;
  }

  /** Returns the limit and the offset, as far as they are given. */
  List<Term> orderAndLimit(List<Column> results) {
    expressions.keys("ORDER", results);
    List<Term> limits = new ArrayList<>();
    for (boolean more = in.take("LIMIT"); more; more = in.take("OFFSET", ",")) {
      limits.add(expressions.expression());
    }
    limits.forEach(it -> operations.store(it, Type.of(Kind.INTEGER)));
    return limits;
  }

  private List<Column> combined(List<List<Column>> parts, boolean compared) {
    List<Column> results = new ArrayList<>();
    parts.forEach(it -> requireWidth(it, parts.get(0).size()));
    boolean sorted = in.is("ORDER");
    for (Column column : parts.get(0)) {
      List<Term> values =
          parts.stream()
              .map(it -> it.get(results.size()).value())
              .map(
                  it ->
                      compared
                          ? operations.distinct(it)
                          : it.kind().isTemporal() && sorted ? operations.sorted(it) : it)
              .toList();
      Type type = operations.common(values);
      results.add(new Column(column.name(), Term.of(type)));
    }
    return results;
  }

  void requireWidth(List<?> row, int width) {
    if (row.size() != width) {
      throw new Source.Unreadable(in.word());
    }
  }

  void with() {
    for (boolean more = in.take("WITH"); more; more = in.take(",")) {
      in.take("RECURSIVE");
      String name = in.name();
      List<String> names = in.names();
      in.skipTo("(");
      Map<String, List<Column>> known = scope.withQueries;
      scope.used.remove(name);
      List<Column> all =
          in.inParentheses(
              () -> query(first -> known.put(name, renamed(first, names, QueryReader::anyRound))));
      for (int i = 0; scope.used.contains(name) && i < all.size(); i++) {
        operations.recur(known.get(name).get(i).value(), all.get(i).value());
      }
      known.put(name, renamed(all, names, it -> it));
    }
  }

  /** The later rounds of a recursion may have more digits than its first. */
  private static Type anyRound(Type first) {
    return first.kind() == Kind.NUMERIC && first.scale() >= 0 ? Type.of(Kind.NUMERIC) : first;
  }

  private List<Column> renamed(List<Column> columns, List<String> names, UnaryOperator<Type> type) {
    requireWidth(columns, names.isEmpty() ? columns.size() : names.size());
    List<Column> all = new ArrayList<>();
    for (Column it : columns) {
      String name = names.isEmpty() ? it.name() : names.get(all.size());
      all.add(new Column(name, Term.of(type.apply(it.value().type()))));
    }
    return all;
  }

  /** The results of a SELECT, or the rows of VALUES. */
  private List<List<Column>> part(Scope around, Consumer<FirstRows> onTables) {
    scope = new Scope(around);
    if (in.take("VALUES")) {
      return in.list(this::row);
    }
    boolean isPart =
        in.tokens.keyword(in.at - 1).matches("UNION|ALL|INTERSECT|EXCEPT") || hasNextPart();
    in.expect("SELECT");
    in.take("ALL");
    boolean distinct = in.take("DISTINCT");
    int start = in.at;
    skipToClause(CLAUSES);
    int keyword = in.at;
    in.at = start;
    List<Column> results = afterFrom(() -> results(distinct, isPart));
    scope.results = results;
    Term from = in.since(keyword);
    joinConditions();
    expressions.condition("WHERE");
    if (from.last() > keyword && !scope.namesResults) {
      onTables.accept(new FirstRows(in, scope, from, in.since(from.last() + 1)));
    }
    expressions.keys("GROUP", results);
    expressions.condition("HAVING");
    for (boolean more = in.take("WINDOW"); more; more = in.take(",")) {
      in.skipTo("(");
      expressions.window();
    }
    return List.of(results);
  }

  private boolean hasNextPart() {
    int start = in.at;
    in.skipTo(COMPOUNDS);
    boolean has = in.is(COMPOUNDS);
    in.at = start;
    return has;
  }

  List<Column> row() {
    List<Term> values = in.inParentheses(() -> in.list(expressions::expression));
    return IntStream.range(0, values.size())
        .mapToObj(i -> new Column("column" + (i + 1), values.get(i)))
        .toList();
  }

  /** Reads the FROM clause that follows, if any, and then the list that needs its names. */
  <T> T afterFrom(Supplier<T> list) {
    int start = in.at;
    skipToClause(CLAUSES);
    int from = in.at;
    if (in.take("FROM")) {
      joins();
    }
    int end = in.at;
    in.at = start;
    T result = list.get();
    if (in.at != from) {
      throw new Source.Unreadable(in.word());
    }
    in.at = end;
    return result;
  }

  /** FROM also ends IS DISTINCT FROM, and some keywords may name a column. */
  private void skipToClause(String... words) {
    in.skipTo(words);
    while (in.is(words)
        && ((List.of("DISTINCT", ".").contains(in.tokens.keyword(in.at - 1)) && !isBehindNumber())
            || (in.is("WINDOW") && !in.tokens.keyword(in.at + 2).equals("AS")))) {
      in.at++;
      in.skipTo(words);
    }
  }

  private boolean isBehindNumber() {
    return in.tokens.text(in.at - 2).matches("\\d+");
  }

  List<Column> results(boolean distinct, boolean isPart) {
    return in.list(() -> result(distinct, isPart)).stream().flatMap(List::stream).toList();
  }

  private List<Column> result(boolean distinct, boolean isPart) {
    int first = in.at;
    boolean ofTable =
        in.tokens.text(first + 1).equals(".")
            && in.tokens.text(first + 2).equals("*")
            && !in.word().matches("\\d+");
    if (ofTable || in.is("*")) {
      String table = ofTable ? in.name() : "";
      in.at += ofTable ? 2 : 1;
      return distinct || isPart ? star(in.since(first), table, distinct) : scope.all(table);
    }
    Term value = expressions.expression();
    String alias = alias("");
    String name = alias.isEmpty() ? nameOf(value) : alias;
    if (alias.isEmpty() && value.type().isStored() && value.kind().compareTo(Kind.UUID) >= 0) {
      in.tokens.append(value.last(), "AS " + Scope.quoted(name)); // A conversion would rename it.
    }
    return List.of(new Column(name, distinct ? operations.distinct(value) : value));
  }

  /** The columns of a {@code *} whose rows may be compared. It is spelled out if any needs it. */
  private List<Column> star(Term star, String table, boolean distinct) {
    List<Column> all = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    List<String> names = scope.spelledOut(table);
    for (Column it : scope.all(table)) {
      Source own = new Source(names.get(all.size()), in.declarations);
      own.inSchema = in.inSchema;
      Term value = new Term(it.value().type(), 0, own.tokens.size() - 1);
      Term sorted =
          distinct || value.kind().isTemporal() ? new Operations(own).sorted(value) : value;
      all.add(new Column(it.name(), Term.of(sorted.type())));
      texts.add(own.edited() + " AS " + Scope.quoted(it.name()));
    }
    if (!all.equals(scope.all(table))) {
      in.replace(star, String.join(", ", texts));
    }
    return all;
  }

  /** A column keeps its name within parentheses and before a collation. */
  private String nameOf(Term value) {
    int first = value.first();
    int last = value.last();
    while (in.tokens.keyword(last - 1).equals("COLLATE")
        || (in.tokens.text(first).equals("(") && in.tokens.text(last).equals(")"))) {
      boolean closes = in.tokens.text(last).equals(")");
      first += closes ? 1 : 0;
      last -= closes ? 1 : 2;
    }
    while (first < last && in.tokens.text(first + 1).equals(".")) {
      first += 2;
    }
    return first == last
        ? in.tokens.unquoted(last)
        : in.tokens.written(value.first(), value.last());
  }

  String alias(String otherwise) {
    boolean none = in.is(CLAUSES) || in.is(JOINS) || in.is("", ";", ")", "USING", "INDEXED", "NOT");
    return in.take("AS") || !none ? in.name() : otherwise;
  }

  private void joins() {
    do {
      boolean natural = false;
      for (; in.is(JOINS); in.at++) {
        natural |= in.is("NATURAL");
      }
      join(natural);
      if (!in.tokens.keyword(in.at + 1).equals("CONFLICT") && in.is("ON")) {
        scope.joinConditions.add(in.at++);
        skipToClause(Stream.of(CLAUSES, JOINS).flatMap(Stream::of).toArray(String[]::new));
      }
    } while (in.is(JOINS));
  }

  /** They may name later tables, and results. */
  void joinConditions() {
    int end = in.at;
    for (int on : scope.joinConditions) {
      in.at = on;
      expressions.condition("ON");
    }
    scope.joinConditions.clear();
    in.at = end;
  }

  private void join(boolean natural) {
    List<Column> before = scope.all("");
    List<Column> columns;
    String name = "";
    if (in.is("(")) {
      columns = in.inParentheses(() -> comes() ? subquery() : nestedJoins(before.size()));
    } else {
      int first = in.at;
      name = in.tableName();
      in.at = first;
      columns = named(true);
    }
    String alias = alias(name);
    in.at += in.is("INDEXED") ? 3 : in.is("NOT") ? 2 : 0;
    List<String> merged =
        natural
            ? columns.stream()
                .map(Column::name)
                .filter(it -> Scope.find(before, it).isPresent())
                .toList()
            : in.take("USING") ? in.names() : List.of();
    for (String it : merged) {
      operations.merge(
          Stream.of(before, columns)
              .flatMap(side -> Scope.find(side, it).stream())
              .map(Term::of)
              .toList());
    }
    scope.add(alias, columns, merged);
  }

  /** It does not see the tables beside it. */
  private List<Column> subquery() {
    Scope own = scope;
    scope = own.outer;
    List<Column> columns = query();
    scope = own;
    return columns;
  }

  /** The scope has their columns already, so those under the alias are hidden. */
  private List<Column> nestedJoins(int before) {
    joins();
    return scope.all("").stream()
        .skip(before)
        .map(it -> new Column(it.name(), it.value(), true, false))
        .toList();
  }

  /** Reads the name of a table, a view or a WITH query, or the call of a table's function. */
  List<Column> named(boolean takesAlias) {
    int first = in.at;
    String name = in.tableName();
    Term place = in.since(first);
    Optional<List<Column>> query = place.last() == first ? scope.withQuery(name) : Optional.empty();
    if (query.isPresent()) {
      return query.get();
    } else if (tables.view(name).isPresent()) {
      boolean lacksAlias = takesAlias && alias("").isEmpty();
      in.at = place.last() + 1;
      return view(name, place, lacksAlias);
    } else if (in.is("(")) {
      in.inParentheses(() -> in.is(")") ? List.of() : in.list(expressions::expression));
    } else if (place.last() == first) {
      unqualified.add(place);
    }
    return tables.columns(name, in.declarations);
  }

  /** The columns of a table or a view that is written. */
  List<Column> target(String name) {
    Source scratch = new Source(Scope.quoted(name), in.declarations);
    return tables.view(name).isPresent()
        ? new QueryReader(scratch, tables).named(false)
        : tables.columns(name, in.declarations);
  }

  /**
   * A view stays plain SQLite in the schema, so its rewritten query takes the place of its name.
   */
  private List<Column> view(String name, Term place, boolean lacksAlias) {
    List<String> names = tables.columns(name).stream().map(Column::name).toList();
    String sql = tables.view(name).orElseThrow();
    Source text = new Source(sql, in.declarations);
    text.inSchema = in.inSchema;
    text.isView = true;
    text.skipTo("AS");
    int first = ++text.at;
    QueryReader reader = new QueryReader(text, tables);
    List<Column> columns = renamed(reader.query(), names, it -> it);
    text.expect("");
    if (text.edited().equals(sql)) {
      unqualified.addAll(place.first() == place.last() ? List.of(place) : List.of());
      return columns;
    } else if (in.inSchema) {
      throw TypedSql.refusal("a trigger's use of the view " + name, "its query in the trigger");
    }
    text.at--;
    String query = text.text(text.since(first));
    for (Term table : reader.unqualified) {
      String hidden = text.tokens.unquoted(table.first()).toUpperCase(Locale.ROOT);
      if (scope.withQuery(hidden).isPresent()) {
        throw TypedSql.refusal(
            "a WITH query that hides a view's table", "another name for " + hidden);
      }
    }
    in.replace(
        place,
        "(WITH troupe_view(%s) AS (%s) SELECT * FROM troupe_view)%s"
            .formatted(
                names.stream().map(Scope::quoted).collect(Collectors.joining(", ")),
                query,
                lacksAlias ? " AS " + in.tokens.text(place.last()) : ""));
    return columns;
  }
}
