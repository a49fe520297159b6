package dev.troupe.app.gfs.cli;

import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.options.Counting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code gfs snapshot}. */
@Command(
    name = "snapshot",
    description = {
      "Copies a file or folder as it is now, without copying its bytes.",
      "The copy is a file or folder like any other. Neither side sees the other's later changes."
    })
final class GfsSnapshotCommand extends FileCommand {
  @Parameters(index = "0", paramLabel = "PATH", description = "The file or folder.")
  private String from;

  @Parameters(index = "1", paramLabel = "COPY", description = "A path that is not there yet.")
  private String to;

  @Override
  public void work(RemoteFiles files) {
    CompletableFuture<?> taken =
        ((GfsFiles) files).connection().gfs().snapshot(from, to).toCompletableFuture();
    try (Counting progress = new Counting(err(), "s: the master is copying the names")) {
      while (!endsWithinASecond(taken)) {
        progress.addOne();
      }
    }
    result.put("from", from).put("to", to);
  }

  /** Throws its failure. */
  private static boolean endsWithinASecond(CompletableFuture<?> work) {
    return GfsConnection.await(
        work.thenApply(done -> true).completeOnTimeout(false, 1, TimeUnit.SECONDS));
  }
}
