package dev.troupe.app.client;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;
import java.util.function.Consumer;

/** A command's report of a good backup to the nodes, whose metrics show its time. */
public final class LastBackup {
  public static final String NAME = "backup";
  public static final String DONE = "/backup/done";

  private LastBackup() {}

  /** A failure is only a warning, since the backup is good. */
  public static void report(KnownCluster cluster, Consumer<String> warnings) {
    for (NodeView node : new StatusClient().ask(cluster.places())) {
      if (node.reachable()) {
        try {
          new ServiceClient(node.place(), NAME).call(DONE);
        } catch (IOException | CommandFailure e) {
          warnings.accept(
              "warning: the metrics of %s may lack this backup: %s"
                  .formatted(node.place().name(), e.getMessage()));
        }
      }
    }
  }
}
