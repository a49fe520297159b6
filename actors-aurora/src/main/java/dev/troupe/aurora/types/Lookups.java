package dev.troupe.aurora.types;

import dev.troupe.aurora.types.Schema.Column;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes each {@link Signature.Parameter#lookup}, for the index that the statement itself uses. */
final class Lookups {
  private final DataFlow flow;
  private final Map<Integer, String> byIndex = new HashMap<>();
  private final Map<Integer, String> byScan = new HashMap<>();
  private final Set<Integer> stored = new HashSet<>();

  Lookups(DataFlow flow) {
    this.flow = flow;
  }

  /** A write must not scan its table for each row. */
  String of(int parameter) {
    String scan = stored.contains(parameter) ? "" : byScan.getOrDefault(parameter, "");
    return byIndex.getOrDefault(parameter, scan);
  }

  void stored(Value value) {
    flow.parameters(value).forEach(it -> stored.add(it.constant.p1()));
  }

  void compared(Value value, Value other) {
    for (Value parameter : flow.parameters(value)) {
      for (Value origin : flow.origins(other)) {
        if (isNamed(origin.column)) {
          List<String> condition = List.of(equality(origin.column, parameter));
          byScan.putIfAbsent(parameter.constant.p1(), query(origin.column, condition));
        }
      }
    }
  }

  /** A unique key must match as a whole, and the bound of a range up to the parameter's column. */
  void sought(List<Value> key, List<Column> columns, boolean unique) {
    List<List<Value>> origins = key.stream().map(flow::origins).toList();
    for (int i = 0; i < key.size(); i++) {
      List<Value> rows = origins.get(i);
      for (int row = 0; row < rows.size() && isNamed(columns.get(i)); row++) {
        List<String> conditions =
            conditions(origins, columns.subList(0, unique ? key.size() : i + 1), row, rows.size());
        if (rows.get(row).isParameter() && conditions.size() > i) {
          byIndex.putIfAbsent(rows.get(row).constant.p1(), query(columns.get(i), conditions));
        }
      }
    }
  }

  /** For one row of VALUES, as far as its key consists of constants. */
  private List<String> conditions(List<List<Value>> key, List<Column> columns, int row, int rows) {
    List<String> conditions = new ArrayList<>();
    for (int i = 0; i < columns.size() && isNamed(columns.get(i)); i++) {
      List<Value> all = key.get(i);
      Value value = all.size() == rows ? all.get(row) : all.size() == 1 ? all.get(0) : null;
      if (value == null || value.constant == null) {
        break;
      }
      conditions.add(equality(columns.get(i), value));
    }
    return conditions;
  }

  private static boolean isNamed(Column column) {
    return column != null && column.name() != null;
  }

  private String equality(Column column, Value constant) {
    String sql = column.name() + " COLLATE " + column.collation() + " = " + constant.sql();
    flow.program.spend(sql.length());
    return sql;
  }

  private static String query(Column column, List<String> conditions) {
    return "SELECT %s FROM main.%s WHERE %s"
        .formatted(column.name(), column.table(), String.join(" AND ", conditions));
  }
}
