package dev.troupe.aurora.expressions;

import dev.troupe.aurora.expressions.Tables.Column;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a time unique in a key whose rows may have any spelling. A new value takes the spelling of
 * the row that has it already, so that SQLite sees the conflict, or that of the text by which a
 * partial index, a check or a trigger looks for it. In a foreign key it takes its parent's.
 *
 * @param row the name under which the statement sees the row that it changes; empty for an INSERT
 */
record UncheckedKeys(Source in, Tables tables, String table, String row) {
  private static final String LOOKUP =
      "coalesce((SELECT troupe_old.%1$s FROM (SELECT %2$s AS wanted%3$s) AS troupe_new"
          + " CROSS JOIN json_each(%4$s) AS troupe_start CROSS JOIN main.%5$s AS troupe_old"
          + " WHERE troupe_old.%1$s BETWEEN troupe_start.value AND troupe_start.value || '~'"
          + " AND %6$s = troupe_new.wanted%7$s), %8$s)";

  /** Takes the values that one row gets, by the names of their columns. */
  void respell(List<Column> columns, Map<String, Term> values) {
    for (Column column : columns) {
      Term value = values.get(Tables.upper(column.name()));
      if (value != null && column.value().type().hasSpellings() && !in.inSchema) {
        String type = column.value().kind().name();
        String cases =
            tables.soughtTimes(table).stream()
                .map(it -> " WHEN '%s' THEN '%s'".formatted(Functions.apply(type, it, "Z"), it))
                .collect(Collectors.joining());
        if (!cases.isEmpty()) {
          String text = in.text(value);
          in.replace(
              value,
              "CASE %s%s ELSE %s END".formatted(Functions.call(type, text, "'Z'"), cases, text));
        }
        tables.references(table).forEach(it -> follow(it, Tables.upper(column.name()), values));
        tables.uniqueKeys(table).stream()
            .filter(key -> key.contains(Tables.upper(column.name())))
            .forEach(key -> in.replace(value, lookup(column, in.text(value), key, values)));
      }
    }
  }

  private void follow(Tables.Reference reference, String name, Map<String, Term> values) {
    Map<String, Term> ofParent = new TreeMap<>();
    reference.columns().forEach((own, its) -> ofParent.compute(its, (key, old) -> values.get(own)));
    UncheckedKeys parent = new UncheckedKeys(in, tables, reference.parent(), "");
    for (Column it : tables.columns(reference.parent(), in.declarations)) {
      if (Tables.upper(it.name()).equals(reference.columns().get(name))
          && it.value().type().hasSpellings()) {
        Term value = values.get(name);
        in.replace(
            value, parent.lookup(it, in.text(value), List.copyOf(ofParent.keySet()), ofParent));
      }
    }
  }

  /** The assignments for times that an UPDATE leaves, while it changes the rest of their key. */
  String further(List<Column> columns, Map<String, Term> values) {
    StringBuilder all = new StringBuilder();
    for (Column it : columns) {
      String name = Tables.upper(it.name());
      if (it.value().type().hasSpellings()
          && !it.generated()
          && !values.containsKey(name)
          && !in.inSchema) {
        String own = Scope.quoted(row) + "." + Scope.quoted(name);
        tables.uniqueKeys(table).stream()
            .filter(key -> key.contains(name) && key.stream().anyMatch(values::containsKey))
            .forEach(
                key ->
                    all.append(Scope.quoted(name) + " = " + lookup(it, own, key, values) + ", "));
      }
    }
    return all.toString();
  }

  private String lookup(Column column, String value, List<String> key, Map<String, Term> values) {
    StringBuilder others = new StringBuilder();
    StringBuilder conditions = new StringBuilder();
    for (String name : key) {
      String quoted = Scope.quoted(name);
      if (!name.equalsIgnoreCase(column.name()) && (values.containsKey(name) || !row.isEmpty())) {
        String other =
            values.containsKey(name) ? in.text(values.get(name)) : Scope.quoted(row) + "." + quoted;
        String alias = "key" + key.indexOf(name);
        others.append(", %s AS %s".formatted(other, alias));
        conditions.append(" AND troupe_old.%s = troupe_new.%s".formatted(quoted, alias));
      }
    }
    String type = column.value().kind().name();
    String name = Scope.quoted(column.name());
    return LOOKUP.formatted(
        name,
        Functions.call(type, value, "'Z'"),
        others,
        Functions.call("STARTS", "troupe_new.wanted", 0),
        Scope.quoted(table),
        Functions.call(type, "troupe_old." + name, "'Z'"),
        conditions,
        value);
  }
}
