package dev.troupe.app.cli;

import dev.troupe.app.gfs.GfsConnection;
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
  void work(RemoteFiles files) {
    GfsConnection.await(((GfsFiles) files).connection().gfs().snapshot(from, to));
    result.put("from", from).put("to", to);
  }
}
