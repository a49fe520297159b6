package dev.troupe.mapreduce.task.logged;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.InputKinds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.annotation.InternalApi;

/**
 * The files that a job's inputs stand for, of a table of Delta Lake those of one version.
 *
 * @param logged those files of the listing that a log has named, by path
 * @param tables the columns of each such table, by its folder
 */
@InternalApi
public record LoggedInput(
    InputListing listing,
    SortedMap<String, LoggedFile> logged,
    SortedMap<String, TableShape> tables) {

  /** Fails with an {@link InvalidJobException} for a table that cannot be read. */
  public static CompletionStage<LoggedInput> of(
      LogSource source, List<String> inputs, Map<String, String> parameters) {
    return new VersionListing(source, parameters).of(inputs);
  }

  /** For a job with one mapper, without the partitions that fail its filter. */
  public static CompletionStage<LoggedInput> of(LogSource source, JobSpec job) {
    return of(source, job.inputs(), job.parameters()).thenApply(input -> input.readBy(job));
  }

  /** The shape of the table at this path, if it is there and has a log that we read. */
  public static CompletionStage<Optional<TableShape>> shape(LogSource source, String table) {
    Optional<LogReader> reader = LogReader.find();
    return reader.isEmpty()
        ? completedFuture(Optional.empty())
        : reader.get().shape(source, table.replaceFirst("/+$", ""));
  }

  public LoggedInput withListing(InputListing other) {
    return new LoggedInput(other, logged, tables);
  }

  private LoggedInput readBy(JobSpec job) {
    if (tables.isEmpty()) {
      return this;
    } else if (InputKinds.of(job) != InputKind.TABLE) {
      throw new InvalidJobException(
          ("%s is a table of Delta Lake, but the job does not read rows; give its mapper a record,"
                  + " or use -D input.kind=table")
              .formatted(tables.firstKey()));
    }
    InputFilter filter = InputFilter.of(job);
    return withListing(
        listing.without(
            logged.keySet().stream()
                .filter(path -> excludes(filter, logged.get(path)))
                .collect(Collectors.toSet())));
  }

  private static boolean excludes(InputFilter filter, LoggedFile file) {
    return filter.excludesPartition(file.columns(), file.partition());
  }
}
