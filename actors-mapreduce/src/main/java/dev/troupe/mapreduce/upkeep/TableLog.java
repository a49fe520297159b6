package dev.troupe.mapreduce.upkeep;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;

/**
 * The work that only a table with a log has, as a service that the module {@code
 * actors-mapreduce-delta} provides. Its methods block, and refuse with an {@code
 * InvalidJobException}.
 */
public interface TableLog {
  /**
   * One version in a table's history.
   *
   * @param user empty if the writer has named none
   * @param rows of the whole table; empty if the log does not count them
   * @param change how many more than in the version before
   */
  record Version(
      long number,
      Instant time,
      Optional<String> user,
      String operation,
      Optional<String> key,
      OptionalLong rows,
      OptionalLong change,
      int filesAdded,
      int filesRemoved) {}

  /**
   * The result of a restore.
   *
   * @param version the new one; empty if the table was as asked already
   */
  record Restored(OptionalLong version, int filesAdded, int filesRemoved) {}

  /**
   * What a vacuum is asked for.
   *
   * @param retain how long old versions stay readable; empty for what the table's properties say
   * @param force allows less than those
   */
  record Retention(Optional<Duration> retain, boolean force, boolean dryRun, Instant now) {}

  /**
   * The files that a vacuum has deleted, or would.
   *
   * @param whyLogStays names a property of the table by which expired entries may stay
   */
  record Vacuumed(
      List<FileTree.Entry> data, List<FileTree.Entry> log, Optional<String> whyLogStays) {}

  /** Empty for a folder without a log. */
  static Optional<TableLog> of(LogSource source, String folder) {
    if (!Tables.await(source.exists(folder + "/_delta_log"))) {
      return Optional.empty();
    }
    return Optional.of(
        ServiceLoader.load(TableLog.class, TableLog.class.getClassLoader())
            .findFirst()
            .orElseThrow(
                () ->
                    new InvalidJobException(
                        folder + " needs dev.troupe:actors-mapreduce-delta on the class path")));
  }

  /** The newest version, unless one is named. */
  TableState open(JobFiles files, String table, OptionalLong version);

  /** At most so many versions, the newest first. */
  List<Version> history(LogSource source, String table, int max);

  /** The version that was the newest at this time. */
  long versionAt(JobFiles files, String table, Instant time);

  /**
   * Makes a new version with the rows and columns of an old one.
   *
   * @param folder for the command's own files; the caller deletes it
   */
  Restored restore(JobFiles files, String table, long version, String folder);

  /**
   * Deletes the files that no version within the retention needs. It takes a folder as {@link
   * #restore} does.
   */
  Vacuumed vacuum(JobFiles files, String table, Retention retention, String folder);
}
