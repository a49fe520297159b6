package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.zk.ZkConnection;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.WatchedEvent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code zk watch}. */
@Command(
    name = "watch",
    description = {
      "Prints a line for each change of a znode or of its list of children.",
      "The znode need not exist yet. With --json each line is an object."
    })
final class ZkWatchCommand extends ZkBase {
  @Parameters(paramLabel = "PATH", description = "The znode.")
  private String typed;

  @Option(
      names = {"-R", "-r", "--recursive"},
      description = "Watch all znodes below it, too.")
  private boolean recursive;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "End after so many changes. Exits with 1 if --for ends first.")
  private Long count;

  @Mixin private ZkStay stay;

  private long seen;

  @Override
  int work() throws InterruptedException {
    String path = path(typed);
    stay.check();
    if (count != null && count < 1) {
      throw CommandFailure.usage("--count must be at least 1, not " + count);
    }
    AddWatchMode mode = recursive ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT;
    try (ZkConnection connection = zk.connect()) {
      connection.read(session -> session.exists(path)); // an ACL would hide all events in silence
      connection.read(session -> session.addWatch(path, mode, stay::offer));
      screen().line("watching " + path);
      stay.run(connection, screen(), this::print);
    }
    if (count != null && seen < count) {
      throw CommandFailure.failed(
          "only " + seen + " of " + count + " changes came in time; raise --for to wait longer");
    }
    return ExitCode.OK;
  }

  private boolean print(WatchedEvent event) {
    out()
        .println(
            zk.json
                ? Json.MAPPER
                    .createObjectNode()
                    .put("type", event.getType().name())
                    .put("path", event.getPath())
                    .put("zxid", event.getZxid())
                    .toString()
                : event.getType() + " " + event.getPath());
    seen++;
    // The reader may have had enough, as in `zk watch / | head`.
    boolean heard = !out().checkError() && !zk.bytes.checkError();
    return heard && (count == null || seen < count);
  }
}
