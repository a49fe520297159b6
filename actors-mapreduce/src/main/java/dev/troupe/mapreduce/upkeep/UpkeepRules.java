package dev.troupe.mapreduce.upkeep;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.commit.TableState.File;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FileFacts;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.where.Conditions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which tables and files are rewritten. A refusal is an {@link InvalidJobException}. */
final class UpkeepRules {
  /** A job gives files up to this size to a task together. */
  static final long SMALL = 16 << 20;

  /** One step of GFS changes at most 20,000 names. A log takes files away without changing any. */
  static final int MAX_NAMES = 4_000;

  private static final int MAX_LOGGED_FILES = 100_000;

  private static final Set<Column.Kind> TIMES =
      Set.of(Column.Kind.TIME, Column.Kind.DATE_TIME, Column.Kind.INSTANT);

  private UpkeepRules() {}

  /** Refuses a plain table whose files could not be written back as they are. */
  static void checkRewritable(TableState table) {
    String path = table.path();
    if (table.hasLog()) {
      return;
    } else if (table.files().isEmpty()) {
      throw new InvalidJobException(path + " has no files; `mr convert` makes a table");
    } else if (!table.format().equals(BinaryFormat.PARQUET)) {
      throw new InvalidJobException(
          "%s is %s, and only Parquet and Delta Lake are changed in place; `mr convert --mode replace-all` rewrites all of it"
              .formatted(path, table.format()));
    } else if (path.indexOf('=', path.lastIndexOf('/')) > 0) {
      throw new InvalidJobException(path + " is one folder of a table; name the whole table");
    }
    List<String> by = table.shape().partitionedBy();
    for (File file : table.files()) {
      if (!List.copyOf(FolderColumns.of(file.partition() + "/").keySet()).equals(by)
          || file.partition().chars().filter(letter -> letter == '/').count() != by.size()) {
        throw new InvalidJobException(
            "%s lies in other folders than the rest of %s, so it may be no part of that table"
                .formatted(file.path(), path));
      }
    }
  }

  /**
   * By partition, the files that are worth merging: several small ones, and any with deleted rows.
   */
  static List<List<File>> mergeable(TableState table) {
    return mergeable(table, table.files());
  }

  private static List<List<File>> mergeable(TableState table, List<File> among) {
    Map<String, List<File>> partitions = new TreeMap<>();
    for (File file : among) {
      if ((file.bytes() > 0 && file.bytes() <= SMALL) || file.deleted() > 0) {
        partitions.computeIfAbsent(table.valuesOf(file), none -> new ArrayList<>()).add(file);
      }
    }
    return partitions.values().stream()
        .filter(files -> files.size() > 1 || files.get(0).deleted() > 0)
        .toList();
  }

  /**
   * As many of those as one job and one commit take. A vector that is too large for any job comes
   * last, and that job's refusal names the remedy.
   */
  static List<File> compacted(TableState table) {
    List<List<File>> all = mergeable(table);
    List<File> fitting = new ArrayList<>();
    long space = LoggedInput.MAX_BITMAP_BYTES;
    for (File file : all.stream().flatMap(List::stream).toList()) {
      if (file.vectorBytes() <= space) {
        space -= file.vectorBytes();
        fitting.add(file);
      }
    }
    List<List<File>> chosen = mergeable(table, fitting);
    return (chosen.isEmpty() ? all : chosen)
        .stream()
            .limit(MAX_NAMES)
            .flatMap(List::stream)
            .limit(table.hasLog() ? MAX_LOGGED_FILES : MAX_NAMES)
            .toList();
  }

  /** See {@link Conditions#checkSpellings}. */
  static void checkSpellings(TableState table, String column, Collection<String> texts) {
    if (table.isFolderText(column)) {
      Conditions.checkSpellings(
          table.path(), column, folderTexts(table.files().stream().map(File::path), column), texts);
    }
  }

  /** The values that the folders in these paths give a column. */
  static Set<String> folderTexts(Stream<String> paths, String column) {
    return paths
        .map(path -> FolderColumns.of(path).get(column))
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /**
   * Refuses a part in a new folder by a time that the files store too. polars takes the form of all
   * such names from one of them, and Troupe's form is another.
   */
  static void checkNewTimes(TableState table, Set<String> stored, List<File> parts) {
    for (Column column : table.shape().columns()) {
      if (stored.contains(column.name()) && TIMES.contains(column.kind())) {
        Function<File, String> time =
            file -> FolderColumns.of(file.path(), List.of(column)).get(column.name());
        Set<String> known = table.files().stream().map(time).collect(Collectors.toSet());
        for (String text : parts.stream().map(time).toList()) {
          if (text != null && !known.contains(text)) {
            throw new InvalidJobException(
                ("%s has no folder for %s=%s yet, and Troupe spells times in another way than the"
                        + " table's writer, so nothing was changed; `mr convert --mode replace-all"
                        + " %1$s %1$s` gives all folders Troupe's names")
                    .formatted(table.path(), column.name(), text));
          }
        }
      }
    }
  }

  /** Refuses a new file that stores a column of an old one in another way. */
  static void checkTypes(String table, Map<String, String> before, String file, FileFacts after) {
    before.forEach(
        (column, type) -> {
          String now = after.types().get(column);
          if (now == null) {
            throw new InvalidJobException(
                ("%s has the column %s, which a new file would lack, so nothing was changed; `mr convert"
                        + " --mode replace-all %s %<s` gives all files the same columns")
                    .formatted(file, column, table));
          } else if (!now.equals(type)) {
            throw new InvalidJobException(
                ("%s stores the column %s as %s, which would be %s in its place, so nothing was changed; `mr convert --mode"
                        + " replace-all %s %<s` gives all files Troupe's types")
                    .formatted(file, column, type, now, table));
          }
        });
  }
}
