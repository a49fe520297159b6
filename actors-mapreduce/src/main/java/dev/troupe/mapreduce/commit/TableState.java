package dev.troupe.mapreduce.commit;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * A table at one moment, whether it is plain or has a log.
 *
 * @param format as messages name it; empty for a folder without files
 * @param version empty for a plain table
 * @param shape a folder's column is of unknown type if no file notes it
 * @param definition differs if the table's columns have changed, or it was made anew
 * @param complete the columns that the log knows to have a value in each row
 */
public record TableState(
    String path,
    String format,
    OptionalLong version,
    TableShape shape,
    String definition,
    List<File> files,
    Set<String> complete) {

  public static final String DELTA = "Delta Lake";

  /**
   * A file with rows.
   *
   * @param identity differs if the file, or its deletion vector, is another one
   * @param partition its folder in a plain table, and else its values in the log
   * @param rows without the deleted ones; empty if only the file itself tells
   * @param deleted how many rows its deletion vector has
   * @param vectorBytes the length of that vector
   */
  public record File(
      String path,
      long bytes,
      String identity,
      String partition,
      OptionalLong rows,
      long deleted,
      long vectorBytes) {}

  public boolean hasLog() {
    return version.isPresent();
  }

  /**
   * Equal for the files whose rows may share a file. Writers escape a folder's name differently.
   */
  public String valuesOf(File file) {
    return hasLog() ? file.partition() : PlainText.json(FolderColumns.of(file.partition() + "/"));
  }

  /** Whether the column stands only in the names of folders, and no file notes its type. */
  public boolean isFolderText(String column) {
    return !hasLog()
        && shape.partitionedBy().contains(column)
        && shape.columns().stream().anyMatch(one -> one.name().equals(column) && one.isUntyped());
  }

  /** The input by which a job reads this version. */
  public String input() {
    return hasLog() ? path + "@v" + version.getAsLong() : path;
  }

  /** Of a folder that is no table with a log. */
  public static CompletionStage<TableState> ofPlain(JobFiles files, String path) {
    return files
        .listing(List.of(path))
        .thenApply(found -> plainFiles(path, found))
        .thenCompose(
            table ->
                TableModel.of(files, table)
                    .thenApply(model -> ofPlain(table, model.map(TableModel::layout))));
  }

  private static TableFiles plainFiles(String path, InputListing found) {
    ListingRules.checkOneTable(found);
    if (!found.tables().isEmpty()) {
      LoggedTable other = found.tables().get(0);
      throw new InvalidJobException(
          other.isDelta()
              ? "%s is no table of its own, but %s is one of Delta Lake; name that"
                  .formatted(path, other.folder())
              : "%s is a table of %s, whose log Troupe does not read"
                  .formatted(other.folder(), other.format()));
    } else if (!found.files().stream().allMatch(file -> file.path().startsWith(path + "/"))) {
      throw new InvalidJobException(path + " is no folder; name the folder of a table");
    }
    return new TableFiles(path, FolderVersion.ABSENT, found.files());
  }

  private static TableState ofPlain(TableFiles table, Optional<Layout> layout) {
    List<Column> columns = new ArrayList<>(layout.flatMap(Layout::columns).orElse(List.of()));
    List<String> folders = layout.map(Layout::folders).orElse(List.of());
    for (String name : folders) {
      // They come last, as readers see them, wherever a file's note has them.
      int noted = ColumnNames.of(columns).indexOf(name);
      columns.add(noted < 0 ? Column.of(name, Column.Kind.UNKNOWN) : columns.remove(noted));
    }
    return new TableState(
        table.root(),
        layout.map(Layout::format).orElse(""),
        OptionalLong.empty(),
        new TableShape(columns, folders),
        "",
        table.all().stream()
            .map(
                file ->
                    new File(
                        file.path(),
                        file.length(),
                        TableFiles.identity(file),
                        table.folderOf(file),
                        OptionalLong.empty(),
                        0,
                        0))
            .toList(),
        Set.of());
  }
}
