package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a job's inputs stand for.
 *
 * @param files input after input, and by path within each
 * @param hidden how many files and folders were left out for their names
 * @param empty the inputs without any file
 * @param tables those that the inputs reach into
 * @param skipped how many files the job's filter has left out
 */
@InternalApi
public record InputListing(
    List<FileTree.Entry> files,
    long hidden,
    List<String> empty,
    List<LoggedTable> tables,
    long skipped) {

  private static final String IGNORE_LOG = "input.ignore-table-log";

  public InputListing(List<FileTree.Entry> files, long hidden, List<String> empty) {
    this(files, hidden, empty, List.of());
  }

  public InputListing(
      List<FileTree.Entry> files, long hidden, List<String> empty, List<LoggedTable> tables) {
    this(files, hidden, empty, tables, 0);
  }

  public InputListing withFiles(List<FileTree.Entry> others) {
    return new InputListing(others, hidden, empty, tables, skipped);
  }

  /** Counts these files as skipped. */
  public InputListing without(Set<String> paths) {
    List<FileTree.Entry> left =
        files.stream().filter(file -> !paths.contains(file.path())).toList();
    return new InputListing(left, hidden, empty, tables, skipped + files.size() - left.size());
  }

  /**
   * Throws an {@link InvalidJobException} if the files are not the data that their folder means.
   */
  public InputListing checked(Map<String, String> parameters) {
    String ignores = parameters.getOrDefault(IGNORE_LOG, "false");
    if (!ignores.equals("true") && !ignores.equals("false")) {
      throw new InvalidJobException(IGNORE_LOG + " must be true or false, not '" + ignores + "'");
    }
    Optional<LoggedTable> table = tables.stream().min(Comparator.comparing(LoggedTable::folder));
    if (table.isPresent() && ignores.equals("false")) {
      throw new InvalidJobException(
          ("%s is a table of %s, whose log says which rows are current, and Troupe does not read"
                  + " that log; export the table as plain Parquet. -D %s=true reads the files as"
                  + " they are, with replaced and deleted rows")
              .formatted(table.get().folder(), table.get().format(), IGNORE_LOG));
    }
    return this;
  }
}
