package dev.troupe.app.node.http;

import dev.troupe.app.client.LastBackup;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.services.RunningNode;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;

/** The route at which {@link LastBackup} reports, and the meter of that time. */
final class BackupRoutes {
  private final Path file;
  private volatile Instant last;

  private BackupRoutes(Path data) {
    this.file = data.resolve("last-backup");
    try {
      this.last = Instant.parse(Files.readString(file).strip());
    } catch (IOException | DateTimeException none) {
      this.last = Instant.EPOCH;
    }
  }

  static NodeService.Route of(RunningNode node) {
    BackupRoutes routes = new BackupRoutes(node.settings().data());
    Gauge.builder("troupe.backup.last.success", () -> routes.last.getEpochSecond())
        .baseUnit("seconds")
        .description("When the last good `backup --all` that reached this node ended; since 1970")
        .register(node.metrics().registry());
    return LongCalls.ofNode(node, LastBackup.NAME, e -> 500)
        .route(Map.of(LastBackup.DONE, routes::note));
  }

  private synchronized void note(LongCalls.Call call) throws IOException {
    last = Instant.now();
    Disk.replace(file, last + "\n");
    call.answer(true);
  }
}
