package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.List;

/**
 * A table whose log, and not its folder, says which files and rows belong to it.
 *
 * @param format such as Delta Lake
 * @param parts the files and folders in it that an input names; none if it names the whole table
 */
public record LoggedTable(String folder, String format, List<String> parts) {

  static final String DELTA = "Delta Lake";

  LoggedTable(String folder, String format) {
    this(folder, format, List.of());
  }

  public boolean isDelta() {
    return format.equals(DELTA);
  }

  /** As an input sees it that names these absolute paths. */
  LoggedTable seenFrom(List<String> named) {
    boolean whole =
        named.stream().anyMatch(path -> path.equals("/") || (folder + "/").startsWith(path + "/"));
    return whole
        ? this
        : new LoggedTable(
            folder, format, named.stream().filter(path -> path.startsWith(folder + "/")).toList());
  }

  /** For a job that cannot read the log. */
  public InvalidJobException refusal() {
    return new InvalidJobException(
        ("%s is a table of %s, whose log says which rows are current, and %s. -D %s=true reads the"
                + " files as they are, with replaced and deleted rows")
            .formatted(
                folder,
                format,
                isDelta()
                    ? "reading that log needs dev.troupe:actors-mapreduce-delta on the class path"
                    : "Troupe does not read that log; export the table as plain Parquet",
                InputListing.IGNORE_LOG));
  }

  /** Whether a folder of this name may be the log of the folder above it. */
  public static boolean isNameOfLog(String name) {
    return LoggedTables.isNameOfLog(name);
  }
}
