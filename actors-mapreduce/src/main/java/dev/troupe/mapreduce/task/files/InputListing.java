package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a job's inputs stand for.
 *
 * @param files input after input, and by path within each
 * @param hidden how many files and folders were left out for their names
 * @param empty the inputs without any file
 * @param tables those that the inputs reach into
 * @param skipped how many files the job's filter has left out
 * @param doubts what {@link ListingRules} refuse
 */
public record InputListing(
    List<FileTree.Entry> files,
    long hidden,
    List<String> empty,
    List<LoggedTable> tables,
    long skipped,
    List<Doubt> doubts) {

  static final String IGNORE_LOG = "input.ignore-table-log";

  public InputListing(List<FileTree.Entry> files, long hidden, List<String> empty) {
    this(files, hidden, empty, List.of(), 0, List.of());
  }

  public InputListing withFiles(List<FileTree.Entry> others) {
    return new InputListing(others, hidden, empty, tables, skipped, doubts);
  }

  /** Counts these files as skipped. */
  public InputListing without(Set<String> paths) {
    List<FileTree.Entry> left =
        files.stream().filter(file -> !paths.contains(file.path())).toList();
    return new InputListing(
        left, hidden, empty, tables, skipped + files.size() - left.size(), doubts);
  }

  /** The listings of several inputs as one. */
  public static InputListing joined(List<InputListing> all) {
    return new InputListing(
        all.stream().flatMap(one -> one.files().stream()).toList(),
        all.stream().mapToLong(InputListing::hidden).sum(),
        all.stream().flatMap(one -> one.empty().stream()).toList(),
        all.stream().flatMap(one -> one.tables().stream()).toList(),
        0,
        all.stream().flatMap(one -> one.doubts().stream()).toList());
  }

  /** Whether the job reads a {@link LoggedTable}'s files as they are. */
  public static boolean ignoresLogs(Map<String, String> parameters) {
    String ignores = parameters.getOrDefault(IGNORE_LOG, "false");
    if (!ignores.equals("true") && !ignores.equals("false")) {
      throw new InvalidJobException(IGNORE_LOG + " must be true or false, not '" + ignores + "'");
    }
    return ignores.equals("true");
  }
}
