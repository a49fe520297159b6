package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.task.table.BadValue;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file that a run replaces. The run's counters tell of them by folder.
 *
 * @param folder such as {@code day=2026-12-01}; empty for the table's own
 * @param rows empty if neither a log nor a footer has counted them
 * @param refilled whether the run has rows for that folder
 */
public record Replaced(String folder, long bytes, OptionalLong rows, boolean refilled) {

  /** The beginnings of the counters, which go on with a folder or with {@link #ALL}. */
  public static final String ROWS = "rows replaced in ";

  public static final String BYTES = "bytes replaced in ";
  public static final String FOLDERS = "folders replaced in ";
  public static final String ALL = "the table";

  private static final int MAX_NAMED = 100;
  private static final int MAX_NAME_LENGTH = 160;

  /** The counters of a run that replaces these files, if {@link EmptyInputs} allows that. */
  public static Map<String, Long> notes(TableWrite write, List<Replaced> files) {
    SortedMap<String, Long> notes = new TreeMap<>();
    if (write.mode() != WriteMode.REPLACE_ALL && write.mode() != WriteMode.REPLACE_FOLDERS) {
      return notes;
    }
    boolean counted = files.stream().allMatch(file -> file.rows.isPresent());
    SortedMap<String, Long> byFolder = new TreeMap<>();
    files.forEach(
        file ->
            byFolder.merge(file.folder, counted ? file.rows.getAsLong() : file.bytes, Long::sum));
    for (Replaced file : files) {
      if (file.rows.orElse(file.bytes) > 0) {
        EmptyInputs.check(write);
        if (!file.refilled) {
          EmptyInputs.checkEmptied(write, file.folder);
        }
      }
    }
    String unit = counted ? ROWS : BYTES;
    notes.put(unit + ALL, byFolder.values().stream().mapToLong(Long::longValue).sum());
    byFolder.remove("");
    notes.put(FOLDERS + ALL, (long) byFolder.size());
    byFolder.keySet().stream()
        .limit(MAX_NAMED)
        .forEach(
            folder ->
                notes.merge(
                    unit + BadValue.shortened(folder, MAX_NAME_LENGTH),
                    byFolder.get(folder),
                    Long::sum));
    return notes;
  }
}
