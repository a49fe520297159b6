package dev.troupe.mapreduce.task.logged;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.mapreduce.task.logged.LogReader.DataFile;
import dev.troupe.mapreduce.task.logged.LogReader.Version;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses a table's files by folders such as {@code day=1}. It compares values and not names, as
 * writers spell the same partition differently.
 */
public final class Partitions {

  private static final Scalars NAMES =
      new Scalars(new Parameters(Map.of("input.time-zone", "UTC")), Rows.Syntax.FOLDER);

  private Partitions() {}

  /** The files of the version that the table's parts stand for. */
  static List<DataFile> chosen(LoggedTable table, Version version) {
    if (table.parts().isEmpty()) {
      return version.files();
    }
    Set<List<String>> wanted = new HashSet<>();
    table.parts().forEach(part -> wanted.add(named(table.folder(), part, version)));
    List<DataFile> chosen = new ArrayList<>();
    for (DataFile file : version.files()) {
      List<String> key = key(version.shape().partitionedBy(), file.partition());
      // Else a pattern would miss, without a word, the partitions that have no folder.
      if (!file.path().startsWith(table.folder() + "/")
          || !liesInFolders(file.path().substring(table.folder().length()), version)) {
        throw new InvalidJobException(
            "%s keeps files outside the folders of its partitions; name the whole table, and filter its rows"
                .formatted(table.folder()));
      }
      if (IntStream.rangeClosed(1, key.size()).anyMatch(n -> wanted.contains(key.subList(0, n)))) {
        chosen.add(file);
      }
    }
    return chosen;
  }

  /** A folder may have the former name of a renamed column. */
  private static boolean liesInFolders(String path, Version version) {
    Set<String> folders = FolderColumns.of(path).keySet();
    List<String> by = version.shape().partitionedBy();
    return version.mapping().isNone() ? folders.size() >= by.size() : folders.containsAll(by);
  }

  /** Equal for the files of one partition. */
  public static List<String> key(List<String> partitionedBy, Map<String, Object> values) {
    return partitionedBy.stream().map(name -> text(values.get(name))).toList();
  }

  /** The plain value that a folder's name gives a column. */
  public static Object value(String inName, Column column) {
    return inName == null || inName.isEmpty() ? null : NAMES.convert(inName, column.kind());
  }

  private static String text(Object value) {
    return value == null
        ? ""
        : PlainText.of(value instanceof BigDecimal number ? number.stripTrailingZeros() : value);
  }

  /** The beginning of the keys that a folder in the table stands for. */
  private static List<String> named(String table, String part, Version version) {
    String[] folders = part.substring(table.length() + 1).split("/", -1);
    List<String> key = new ArrayList<>();
    for (String name : version.shape().partitionedBy()) {
      Map<String, String> value =
          key.size() < folders.length ? FolderColumns.of(folders[key.size()] + "/") : Map.of();
      if (!value.containsKey(name)) {
        break;
      }
      Column column =
          version.shape().columns().get(ColumnNames.of(version.shape().columns()).indexOf(name));
      try {
        key.add(text(value(value.get(name), column)));
      } catch (BadValue otherType) {
        break;
      }
    }
    if (key.size() < folders.length) {
      throw new InvalidJobException(
          ("%s lies in %s, a table of Delta Lake, and is none of its partitions; name the table."
                  + " -D input.ignore-table-log=true reads the files as they are, with replaced and"
                  + " deleted rows")
              .formatted(part, table));
    }
    return key;
  }
}
