package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.logged.DeletionVector;
import dev.troupe.mapreduce.task.logged.LogReader;
import dev.troupe.mapreduce.task.logged.LogReader.DataFile;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.TableShape;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a job the columns and files of one version of a table. */
public final class DeltaReader implements LogReader {
  private static final Pattern VERSIONED = Pattern.compile("(.+)@v(\\d{1,18})");

  @Override
  public CompletionStage<Version> read(
      LogSource source, String folder, OptionalLong version, Parameters parameters) {
    LogFiles log = new LogFiles(source, folder);
    return log.list()
        .thenCompose(listing -> log.snapshot(listing.segment(version), false))
        .thenApply(snapshot -> version(snapshot, new PartitionValues(snapshot, parameters)));
  }

  @Override
  public CompletionStage<Optional<TableShape>> shape(LogSource source, String folder) {
    Matcher old = VERSIONED.matcher(folder);
    LogFiles log = new LogFiles(source, old.matches() ? old.group(1) : folder);
    // A name that exists is never taken for a version.
    return old.matches()
        ? source
            .isOwnName(folder)
            .thenCompose(
                there ->
                    there
                        ? shape(new LogFiles(source, folder), OptionalLong.empty())
                        : shape(log, OptionalLong.of(Long.parseLong(old.group(2)))))
        : shape(log, OptionalLong.empty());
  }

  private static CompletionStage<Optional<TableShape>> shape(LogFiles log, OptionalLong version) {
    return log.listIfThere()
        .thenCompose(
            listing ->
                listing.latest() < 0
                    ? completedFuture(Optional.empty())
                    : log.snapshot(listing.segment(version), false)
                        .thenApply(table -> Optional.of(table.shape())));
  }

  @Override
  public CompletionStage<List<DeletionVector>> load(
      LogSource source, List<DeletionVector> vectors) {
    return DeletionVectors.load(source, vectors);
  }

  @Override
  public LongPredicate rowsIn(DeletionVector vector) {
    return DeletionVectors.rowsIn(vector);
  }

  private static Version version(Snapshot snapshot, PartitionValues partitions) {
    return new Version(
        snapshot.version(),
        snapshot.shape(),
        snapshot.mapping(),
        snapshot.files().stream().map(file -> dataFile(snapshot.table, file, partitions)).toList());
  }

  private static DataFile dataFile(String table, Action file, PartitionValues partitions) {
    String path = FilePaths.resolved(table, file.text("path"));
    Optional<DeletionVector> vector = DeletionVectors.of(table, file);
    FilePaths.checkHere(table, path);
    vector.ifPresent(deleted -> FilePaths.checkHere(table, deleted.file()));
    return new DataFile(path, file.number("size"), partitions.of(file), vector);
  }
}
