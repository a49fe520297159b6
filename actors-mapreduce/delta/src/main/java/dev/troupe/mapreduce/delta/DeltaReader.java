package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.logged.LogReader;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.TableShape;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** Tells a job the columns and files of one version of a table. */
@InternalApi
public final class DeltaReader implements LogReader {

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
    LogFiles log = new LogFiles(source, folder);
    return log.listIfThere()
        .thenCompose(log::newest)
        .thenApply(table -> Optional.of(table).filter(Snapshot::exists).map(Snapshot::shape));
  }

  private static Version version(Snapshot snapshot, PartitionValues partitions) {
    return new Version(
        snapshot.version(),
        snapshot.shape(),
        snapshot.files().stream()
            .map(
                file ->
                    new DataFile(
                        FilePaths.resolved(snapshot.table, file.text("path")),
                        file.number("size"),
                        partitions.of(file)))
            .toList());
  }
}
