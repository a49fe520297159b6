package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names that a plain table's folders have for their values. Writers spell one value in several
 * ways, and Arrow replaces only a folder of its own spelling, so a run takes the table's. Folders
 * are named as by {@link TableFiles#folderOf}.
 */
final class FolderNames {
  private final List<Column> typed;
  private final Map<List<Object>, String> byTexts = new HashMap<>();
  private final Map<List<Object>, String> paths = new HashMap<>();
  private final Map<Object, String> names = new HashMap<>();
  private boolean asUrls;

  /**
   * Of two spellings, one with files wins, and then the one with more escapes, which another
   * program has written.
   *
   * @param others may be empty, or repeat those with files
   * @param typed the columns whose texts are compared as values of their types
   */
  FolderNames(Set<String> withFiles, Collection<String> others, List<Column> typed) {
    this.typed = typed;
    Comparator<String> order =
        Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder());
    for (String folder : withFiles.stream().sorted(order).toList()) {
      byTexts.putIfAbsent(textsOf(folder), folder);
      add(folder);
    }
    others.stream().sorted(order).forEachOrdered(this::add);
  }

  private void add(String folder) {
    List<Object> values = new ArrayList<>();
    String path = "";
    for (String name : namesIn(folder)) {
      Object value = valueOf(name, typed);
      values.add(value);
      path += "/" + name;
      paths.putIfAbsent(List.copyOf(values), path);
      names.putIfAbsent(value, name);
      asUrls |= FolderColumns.isEscapedAsUrl(name);
    }
  }

  /** The table's folder for the values of a run's. A new value is escaped like the others. */
  String of(String folder) {
    List<Object> values = new ArrayList<>();
    String path = "";
    for (String name : namesIn(folder)) {
      Object value = valueOf(name, typed);
      values.add(value);
      String last = names.getOrDefault(value, asUrls ? FolderColumns.escapedAsUrl(name) : name);
      path = paths.getOrDefault(values, path + "/" + last);
    }
    return byTexts.getOrDefault(textsOf(folder), path);
  }

  /**
   * A table that has both {@code 01} and {@code 1} may mean two values, whatever one file notes.
   */
  private static List<Object> textsOf(String folder) {
    return namesIn(folder).stream().map(name -> valueOf(name, List.of())).toList();
  }

  private static List<String> namesIn(String folder) {
    return Stream.of(folder.split("/", -1)).skip(1).toList();
  }

  private static Object valueOf(String name, List<Column> typed) {
    return name.indexOf('=') > 0 ? FolderColumns.of(name + "/", typed) : name;
  }
}
