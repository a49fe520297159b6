package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.FileColumns.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges the columns of a table's files, and refuses a file that is no part of that table. */
final class TableColumns {

  /** Files that are connected by the names of their columns, and the first of them. */
  private record Group(String path, Set<String> names) {}

  private final boolean doubtsHeaders;
  private final List<Group> groups = new ArrayList<>();
  private final Set<String> inferred = new HashSet<>();
  private final Map<String, Spellings> spellings = new HashMap<>();
  private final Set<String> mismatches = new HashSet<>();
  private final Set<String> notedFolders = new HashSet<>();
  private final FolderTexts folders = new FolderTexts();
  private boolean onlyOfJobs = true;
  private Column ofRows = TypeInference.NO_COLUMNS;
  private Column ofHeaders = TypeInference.NO_COLUMNS;

  TableColumns(boolean doubtsHeaders) {
    this.doubtsHeaders = doubtsHeaders;
  }

  void add(FileColumns file) {
    if (file.source() != Source.DECLARED) {
      inferred.addAll(ColumnNames.of(file.own()));
    }
    if (file.source() == Source.HEADER) {
      ofHeaders = TypeInference.merge(ofHeaders, file.row());
      return;
    }

    mismatches.addAll(file.mismatches());
    notedFolders.addAll(file.notedFolders());
    folders.add(file);
    onlyOfJobs &= file.isOfJob() && file.source() == Source.CSV;
    file.spellings().forEach((column, own) -> spellings.merge(column, own, Spellings::addAll));
    ofRows = TypeInference.merge(ofRows, file.row());
    if (!file.path().isEmpty() && !file.own().isEmpty()) {
      connect(file);
    }
  }

  /** Files of one suffix may differ wholly, unless their first rows may have been data. */
  private void connect(FileColumns file) {
    Set<String> names = new HashSet<>();
    file.own().forEach(column -> names.add(ColumnNames.folded(column.name())));
    if (file.source() != Source.CSV || !doubtsHeaders) {
      names.add("." + file.path().replaceFirst("(?s)^.*(/[^./]*$|\\.(?=[^./]*$))", ""));
    }
    List<Group> met =
        groups.stream().filter(group -> !Collections.disjoint(group.names(), names)).toList();
    if (met.isEmpty()) {
      groups.add(new Group(file.path(), names));
      return;
    }
    met.get(0).names().addAll(names);
    for (Group other : met.subList(1, met.size())) {
      groups.remove(other);
      met.get(0).names().addAll(other.names());
    }
  }

  /** A record of all columns. Throws an {@link InvalidJobException} if they make no table. */
  Column row() {
    if (groups.size() > 1) {
      throw new InvalidJobException(
          ("%s and %s have no column in common, so they are not one table; choose its files by a"
                  + " pattern, or say with -D csv.header=false or true whether CSV has a header")
              .formatted(groups.get(0).path(), groups.get(1).path()));
    }
    return ofRows.children().isEmpty() ? ofHeaders : folders.applyTo(ofRows);
  }

  /** Whether its values have given it its type. */
  boolean isInferred(String column) {
    return inferred.contains(column) || folders.has(column);
  }

  /** Whether it stands only in the names of folders, and no file notes its type. */
  boolean isFolderText(String column) {
    return folders.has(column) && !isNoted(column);
  }

  /** Whether all files are CSV that jobs have written, as in a snapshot of a table. */
  boolean isCsvOfJobs() {
    return onlyOfJobs;
  }

  boolean isNoted(String folderColumn) {
    return notedFolders.contains(folderColumn);
  }

  /** See {@link FileColumns#mismatches}. */
  boolean isMisfit(String column) {
    return mismatches.contains(column);
  }

  Spellings spellings(String column) {
    return spellings.getOrDefault(column, new Spellings());
  }
}
