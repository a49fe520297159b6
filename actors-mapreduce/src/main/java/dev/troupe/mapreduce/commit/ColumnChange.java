package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Convert;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A column, or a field within one, in which a run differs from its table.
 *
 * @param before null if the table lacks it
 * @param after null if the run lacks it
 */
record ColumnChange(String path, Column before, Column after) {

  private static final Set<Column.Kind> NUMBERS =
      EnumSet.range(Column.Kind.INT, Column.Kind.DOUBLE);

  /** A column whose type is unknown differs from no other. */
  static List<ColumnChange> between(List<Column> table, List<Column> run) {
    List<ColumnChange> changes = new ArrayList<>();
    compare("", table, run, changes);
    return changes;
  }

  private static void compare(
      String outer, List<Column> table, List<Column> run, List<ColumnChange> changes) {
    List<String> names = ColumnNames.of(run);
    for (Column column : table) {
      int index = names.indexOf(column.name());
      if (index < 0) {
        changes.add(new ColumnChange(outer + column.name(), column, null));
      } else {
        compare(outer + column.name(), column, run.get(index), changes);
      }
    }
    List<String> known = ColumnNames.of(table);
    run.stream()
        .filter(column -> !known.contains(column.name()))
        .forEach(column -> changes.add(new ColumnChange(outer + column.name(), null, column)));
  }

  private static void compare(
      String path, Column before, Column after, List<ColumnChange> changes) {
    if (before.kind() == Column.Kind.UNKNOWN || after.kind() == Column.Kind.UNKNOWN) {
      return;
    } else if (!type(before).equals(type(after))) {
      changes.add(new ColumnChange(path, before, after));
    } else if (before.kind() == Column.Kind.RECORD) {
      compare(path + ".", before.children(), after.children(), changes);
    } else {
      for (int i = 0; i < before.children().size(); i++) {
        compare(path + "[]", before.child(i), after.child(i), changes);
      }
    }
  }

  /**
   * Whether a column goes, or gets a type that the user has not named. One number may become
   * another, as a conversion keeps its digits.
   */
  boolean isLoss(Map<String, String> parameters) {
    return before != null
        && (after == null
            || !(before.isPlaceholder()
                || (NUMBERS.contains(before.kind()) && NUMBERS.contains(after.kind()))
                || Convert.namesType(parameters, path.split("[.\\[]", 2)[0])
                || Convert.namesType(parameters, path)));
  }

  String loss() {
    return after == null
        ? "the input lacks the column " + path
        : "the column %s is %s, and the input would make it %s (--type names a type)"
            .formatted(path, type(before), type(after));
  }

  static String type(Column column) {
    return switch (column.kind()) {
      case DECIMAL -> "decimal(" + column.precision() + "," + column.scale() + ")";
      case RECORD -> "a record";
      default -> column.kind().plain.getSimpleName();
    };
  }
}
