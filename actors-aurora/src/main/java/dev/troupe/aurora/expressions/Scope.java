package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Tables.Column;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names that the expressions of one query can see. */
final class Scope {
  private record Entry(String table, Column column, boolean merged) {}

  final Scope outer;
  final Map<String, List<Column>> withQueries = new HashMap<>();
  List<Column> results = List.of();

  /** The tokens ON, whose conditions are still to be read. */
  final List<Integer> joinConditions = new ArrayList<>();

  /** Whether an expression has named one of the results. */
  boolean namesResults;

  /** Whether an expression has named a column of an outer query, which ORDER BY may not. */
  boolean isCorrelated;

  /** The WITH queries that have been used. */
  final Set<String> used = new HashSet<>();

  private final List<Entry> entries = new ArrayList<>();

  /** The outermost has null around it. */
  Scope(Scope outer) {
    this.outer = outer;
  }

  /** The columns that USING has merged appear once in {@code *}. */
  void add(String table, List<Column> columns, List<String> merged) {
    for (Column it : columns) {
      entries.add(new Entry(table, it, merged.stream().anyMatch(it.name()::equalsIgnoreCase)));
    }
  }

  /** The columns of {@code table.*}, or of {@code *} for the empty name. */
  List<Column> all(String table) {
    return shown(table)
        .map(it -> new Column(it.column().name(), Term.of(it.column().value().type())))
        .toList();
  }

  /** The SQL that names each of those columns. */
  List<String> spelledOut(String table) {
    return shown(table)
        .map(
            it ->
                (it.table().isEmpty() ? "" : quoted(it.table()) + ".") + quoted(it.column().name()))
        .toList();
  }

  private Stream<Entry> shown(String table) {
    return entries.stream()
        .filter(
            it ->
                !it.column().hidden()
                    && (table.isEmpty() ? !it.merged() : it.table().equals(table)));
  }

  private boolean has(String name) {
    return entries.stream()
            .anyMatch(it -> it.column().name().equalsIgnoreCase(name) || name.equals("ROWID"))
        || find(results, name).isPresent()
        || (outer != null && outer.has(name));
  }

  static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** A name that is no column, such as rowid or TRUE, has no guarded type. */
  Type type(String table, String name) {
    for (Entry it : entries) {
      if (it.column().name().equalsIgnoreCase(name)
          && (table.isEmpty() || it.table().equals(table))) {
        return it.column().value().type();
      }
    }
    Optional<Type> result = find(table.isEmpty() ? results : List.of(), name);
    namesResults |= result.isPresent();
    isCorrelated |= result.isEmpty() && outer != null && outer.has(name);
    return result.orElseGet(() -> outer == null ? Type.of(Kind.OTHER) : outer.type(table, name));
  }

  static Optional<Type> find(List<Column> columns, String name) {
    return columns.stream()
        .filter(it -> it.name().equalsIgnoreCase(name))
        .findFirst()
        .map(it -> it.value().type());
  }

  Optional<List<Column>> withQuery(String name) {
    used.add(name);
    return Optional.ofNullable(withQueries.get(name))
        .or(() -> outer == null ? Optional.empty() : outer.withQuery(name));
  }
}
