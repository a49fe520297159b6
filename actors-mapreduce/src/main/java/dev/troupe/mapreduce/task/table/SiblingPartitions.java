package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.ChainRun;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the table that an output is a part of. A folder such as {@code day=2}, {@code 2026-12-02}
 * or {@code 2026/12/02} makes one table with its namesakes, so their files need the same types.
 */
public final class SiblingPartitions {

  private static final String YEAR = "(19|20)\\d\\d";

  /** The forms of a day's path, without a column's name. */
  private static final List<Pattern> DATES =
      Stream.of(YEAR + "-\\d\\d(-\\d\\d)?", YEAR + "[01]\\d[0-3]\\d", YEAR + "(/\\d\\d?){1,3}")
          .map(date -> Pattern.compile("(?s).*/" + date))
          .toList();

  /** The latest may be without files. */
  private static final int MAX_FOLDERS = 20;

  private SiblingPartitions() {}

  /** Whether the job's result is such a folder. */
  public static boolean areBeside(JobSpec job) {
    return namesakes("/" + Convert.outputFolder(job)).isPresent();
  }

  /** The last file of Parquet in the last such folder beside this absolute path. */
  static Optional<String> lastFile(String output, ChainRun.Backend files) {
    // The last name may be the same on each day, as in day=2/orders.
    String folder = namesakes(output).isPresent() ? output : parent(output);
    String below = output.substring(folder.length());
    Optional<Predicate<String>> namesakes = namesakes(folder);
    while (namesakes.isPresent()) {
      String parent = parent(folder);
      Optional<String> last =
          files.names(parent.isEmpty() ? "/" : parent).stream()
              .filter(namesakes.get())
              .sorted(Comparator.comparing(String::length).thenComparing(name -> name).reversed())
              .limit(MAX_FOLDERS)
              .flatMap(name -> lastOf(files.files(parent + "/" + name), below).stream())
              .findFirst();
      if (last.isPresent()) {
        return last;
      }
      boolean wasMonth = name(folder).matches("\\d\\d?") && name(parent).matches(YEAR);
      folder = parent;
      namesakes = wasMonth ? Optional.of(name -> name.matches(YEAR)) : namesakes(folder);
    }
    return Optional.empty();
  }

  /** Tells the names of the other days in a day's parent; empty if the folder is no day. */
  private static Optional<Predicate<String>> namesakes(String folder) {
    String column = name(folder).substring(0, name(folder).indexOf('=') + 1);
    if (column.length() > 1) {
      return Optional.of(other -> other.startsWith(column));
    }
    return DATES.stream()
        .filter(date -> date.matcher(folder).matches())
        .findFirst()
        .map(date -> other -> date.matcher(parent(folder) + "/" + other).matches());
  }

  private static Optional<String> lastOf(List<String> paths, String below) {
    return paths.stream()
        .filter(path -> path.endsWith(".parquet") && parent(path).endsWith(below))
        .reduce((one, next) -> next);
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
