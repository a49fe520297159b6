package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Parameters;
import java.util.ArrayList;
import java.util.List;

/** Tells others the columns that a job will write, before its tasks run. */
public final class ColumnLists {

  private ColumnLists() {}

  /** As a parameter's value. */
  public static String text(List<Column> columns) {
    return PlainText.json(Column.row(columns).toPlain());
  }

  /** All come back as optional columns. */
  public static List<Column> parse(String text) {
    return Column.parse(JsonValue.parse(text)).children();
  }

  /**
   * The columns that {@link Convert} makes of a file's, if it takes its types from a table.
   *
   * @param own without those of the file's folders
   */
  public static List<Column> converted(
      JobSpec copy, String path, List<Column> own, List<Column> model) {
    List<Column> found = new ArrayList<>(own);
    FolderColumns.of(path).keySet().stream()
        .filter(name -> ColumnNames.find(ColumnNames.of(own), name) < 0)
        .forEach(name -> found.add(Column.of(name, Column.Kind.UNKNOWN)));
    Column row =
        ChosenTypes.like(
            Column.row(found), Column.row(model), copy.parameters().containsKey(Convert.LIKE));
    return new ChosenTypes(new Parameters(copy.parameters())).applyTo(row).children();
  }
}
