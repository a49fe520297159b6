package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which folders a run replaces, and whether it may. Folders are named as by {@link
 * TableFiles#folderOf}, and a refusal is an {@link InvalidJobException}.
 */
final class ReplaceRules {

  private ReplaceRules() {}

  static void checkPossible(TableWrite write) {
    if ((write.table() + "/").startsWith(JobPaths.ROOT + "/") || write.table().equals("/")) {
      throw new InvalidJobException("no mode writes to " + write.table() + ", where jobs work");
    } else if (write.mode() == WriteMode.REPLACE_FOLDERS
        && write.writer().isPresent()
        && write.foldersBy().isEmpty()) {
      throw noFolders();
    }
  }

  private static InvalidJobException noFolders() {
    return new InvalidJobException(
        "replace-folders needs folders by a column, as with -D output.folders-by=day; replace-all replaces the whole output");
  }

  /**
   * The folders to delete.
   *
   * @param there those of the table that have files
   * @param written likewise of the run
   * @param strings the columns in which another spelling is another value
   */
  static List<String> replaced(
      TableWrite write, Set<String> there, Set<String> written, Set<String> strings) {
    if (write.mode() != WriteMode.REPLACE_FOLDERS) {
      return write.mode() == WriteMode.REPLACE_ALL ? List.of("") : List.of();
    } else if (written.contains("")) {
      throw noFolders();
    }
    return withOtherSpellings(write, there, written, strings);
  }

  /** Likewise for a run that states its range. That may have gained or lost folders meanwhile. */
  static List<String> replaced(
      TableWrite write,
      RunRange range,
      Set<String> before,
      Set<String> there,
      Set<String> written,
      Set<String> strings) {
    Set<String> all = new TreeSet<>(before);
    all.addAll(there);
    SortedSet<String> replaced =
        new TreeSet<>(write.mode() == WriteMode.APPEND ? List.of() : range.among(all));
    replaced.addAll(replaced(write, there, written, strings));
    range.checkFolders(written);
    return List.copyOf(replaced);
  }

  /** Whether a file or folder is one of the replaced paths, or lies in one. */
  static boolean isWithin(String path, Set<String> replaced) {
    return replaced.contains(path)
        || (!path.isEmpty() && isWithin(path.substring(0, path.lastIndexOf('/')), replaced));
  }

  /** The written folders, and the table's that have their values. Refuses one that only may. */
  static List<String> withOtherSpellings(
      TableWrite write, Set<String> there, Set<String> written, Set<String> strings) {
    Set<Map<String, String>> values = new HashSet<>();
    Map<List<String>, String> alike = new HashMap<>();
    for (String folder : written) {
      values.add(valuesOf(folder));
      alike.put(loosely(folder, strings), folder);
    }
    SortedSet<String> replaced = new TreeSet<>(written);
    for (String folder : there) {
      if (values.contains(valuesOf(folder))) {
        replaced.add(folder); // other writers escape other characters
      } else if (alike.containsKey(loosely(folder, strings))) {
        throw new InvalidJobException(
            ("the run writes %s%s, but the table has %s, so the rows might be there twice; write the"
                    + " values as the table has them, or use replace-all; --type NAME=string tells mr convert that they differ")
                .formatted(
                    write.table(), alike.get(loosely(folder, strings)), folder.substring(1)));
      }
    }
    return List.copyOf(replaced);
  }

  /** The replaced folders, and all between them and their files. */
  static List<String> foldersIn(List<String> replaced, Set<String> withFiles) {
    SortedSet<String> tops = new TreeSet<>(replaced);
    SortedSet<String> all = new TreeSet<>(replaced);
    for (String folder : withFiles) {
      List<String> way = new ArrayList<>();
      String at = folder;
      for (; !at.isEmpty() && !tops.contains(at); at = at.substring(0, at.lastIndexOf('/'))) {
        way.add(at);
      }
      if (tops.contains(at)) {
        all.addAll(way);
      }
    }
    return List.copyOf(all);
  }

  private static Map<String, String> valuesOf(String folder) {
    return FolderColumns.of(folder + "/");
  }

  /** Equal for values that readers take for one number, truth value or time. */
  private static List<String> loosely(String folder, Set<String> strings) {
    return valuesOf(folder).entrySet().stream()
        .map(
            one ->
                strings.contains(one.getKey()) && one.getValue() != null
                    ? "'" + one.getValue()
                    : FolderColumns.looseValue(one.getValue()))
        .toList();
  }

  /**
   * A run replaces only the files that were there when it began. Else it would delete rows that it
   * has not read, or undo a run that has reported its success meanwhile.
   */
  static void checkUnchanged(
      TableWrite write,
      List<String> replaced,
      SortedMap<String, String> before,
      SortedMap<String, String> now) {
    for (String folder : replaced) {
      if (!within(before, folder).equals(within(now, folder))) {
        throw new InvalidJobException(
            "%s%s has changed since this run began, so nothing was replaced; run it again"
                .formatted(write.table(), folder));
      }
    }
  }

  private static Map<String, String> within(SortedMap<String, String> digests, String folder) {
    Map<String, String> found = new TreeMap<>(digests.subMap(folder + "/", folder + "0"));
    found.put(folder, digests.get(folder));
    return found;
  }
}
