package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.ChainRun;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the table that an output is a part of. A folder such as {@code day=2026-12-02} or {@code
 * 2026-12-02} makes one table with its namesakes, so its files need their types.
 */
final class OtherDays {

  private static final Predicate<String> DATE =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d").asMatchPredicate();

  /** The latest may be without files. */
  private static final int MOST_FOLDERS = 20;

  private OtherDays() {}

  /** The last file of Parquet in the last such folder beside this absolute path. */
  static Optional<String> lastFile(String folder, ChainRun.Backend files) {
    int slash = folder.lastIndexOf('/');
    String name = folder.substring(slash + 1);
    String column = name.substring(0, name.indexOf('=') + 1);
    if (slash < 0 || (column.length() < 2 && !DATE.test(name))) {
      return Optional.empty();
    }
    String parent = folder.substring(0, slash);
    return files.names(parent.isEmpty() ? "/" : parent).stream()
        .filter(column.isEmpty() ? DATE : other -> other.startsWith(column))
        .filter(other -> !other.equals(name))
        .sorted(Comparator.comparing(String::length).thenComparing(other -> other).reversed())
        .limit(MOST_FOLDERS)
        .map(other -> lastOf(files.files(parent + "/" + other)))
        .filter(Optional::isPresent)
        .findFirst()
        .orElseGet(() -> parent.contains("=") ? lastFile(parent, files) : Optional.empty());
  }

  private static Optional<String> lastOf(List<String> paths) {
    return paths.stream().filter(path -> path.endsWith(".parquet")).reduce((one, next) -> next);
  }
}
