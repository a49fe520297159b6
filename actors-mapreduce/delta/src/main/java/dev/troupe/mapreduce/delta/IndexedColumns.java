package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the columns whose values may stand in the log's statistics. */
final class IndexedColumns {
  private static final String NAMED = "delta.dataSkippingStatsColumns";
  private static final String COUNTED = "delta.dataSkippingNumIndexedCols";
  private static final int USUAL_COLUMNS = 32;

  /** A name, with or without backticks, and the dot if a field of it follows. */
  private static final Pattern NAME =
      Pattern.compile("(?:`((?:[^`]|``)*+)`|([^`.,\\s]+))\\s*(\\.?)");

  private IndexedColumns() {}

  /** Only columns that are not nested have statistics. */
  static List<Column> of(TableShape table, Action properties) {
    List<Column> stored = stored(table);
    List<Column> flat = stored.stream().filter(column -> column.children().isEmpty()).toList();
    String count = properties.textOr(COUNTED, "").strip();
    if (properties.has(NAMED)) {
      List<List<String>> paths = named(properties);
      return flat.stream()
          .filter(column -> paths.stream().anyMatch(path -> has(List.of(column), path)))
          .toList();
    } else if (count.isEmpty() || count.equals("-1")) {
      return flat.stream().limit(count.isEmpty() ? USUAL_COLUMNS : Long.MAX_VALUE).toList();
    }
    List<Column> first = new ArrayList<>();
    int left = Integer.parseInt(count);
    for (Column column : stored) {
      left -= leaves(column);
      if (left >= 0 && column.children().isEmpty()) {
        first.add(column);
      }
    }
    return first;
  }

  private static List<Column> stored(TableShape table) {
    return table.columns().stream()
        .filter(column -> !table.partitionedBy().contains(column.name()))
        .toList();
  }

  /** Spark counts each field of a struct, and a list or map as one. */
  private static int leaves(Column column) {
    return column.kind() == Column.Kind.RECORD
        ? column.children().stream().mapToInt(IndexedColumns::leaves).sum()
        : 1;
  }

  private static List<List<String>> named(Action properties) {
    List<List<String>> paths = new ArrayList<>();
    List<String> path = new ArrayList<>();
    for (Matcher name = NAME.matcher(properties.textOr(NAMED, "")); name.find(); ) {
      path.add(name.group(2) != null ? name.group(2) : name.group(1).replace("``", "`"));
      if (name.group(3).isEmpty()) {
        paths.add(path);
        path = new ArrayList<>();
      }
    }
    return paths;
  }

  private static boolean has(List<Column> columns, List<String> path) {
    return path.isEmpty()
        || columns.stream()
            .anyMatch(
                column ->
                    column.name().equalsIgnoreCase(path.get(0))
                        && has(column.children(), path.subList(1, path.size())));
  }

  /** Says so if the property would name no column of the files, which fails Spark's writes. */
  static Optional<String> lostBy(Snapshot table, TableShape after) {
    return named(table.properties()).stream()
        .filter(path -> has(stored(table.shape()), path) && !has(stored(after), path))
        .findFirst()
        .map(
            path ->
                "its property %s names %s, which would be gone or a partition; change that in Spark first"
                    .formatted(NAMED, String.join(".", path)));
  }
}
