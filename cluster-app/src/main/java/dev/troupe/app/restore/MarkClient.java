package dev.troupe.app.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.ServiceClient;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Reaches a node, which passes a {@link RestoreMark} on to the others. */
public interface MarkClient {

  /** Outlasts the restart of a node, and a new cluster's agreement on its version. */
  Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Offers the next mark, or only asks by "". An offer may be repeated.
   *
   * @return the newest mark; empty if the cluster keeps none
   */
  Optional<RestoreMark> offer(String mark) throws IOException;

  /** For a restore of the store alone, whose user may reach no other port. */
  static MarkClient ofStore(Supplier<StoreClient> clients) {
    return mark -> {
      try (StoreClient store = clients.get()) {
        return Optional.of(new String((byte[]) store.read("TROUPE.RESTORE", mark), UTF_8))
            .filter(json -> !json.isEmpty())
            .map(RestoreMark::parse);
      } catch (CommandFailure e) {
        if (e.getMessage().startsWith("ERR unknown command")) {
          return Optional.empty();
        }
        throw e;
      }
    };
  }

  static MarkClient of(KnownCluster cluster) {
    return mark -> {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (true) {
        try {
          return offerOnce(cluster, mark);
        } catch (CommandFailure e) {
          boolean mayPass = e.exitCode() == ExitCode.DEGRADED || e.exitCode() == ExitCode.NOBODY;
          if (!mayPass
              || System.nanoTime() - deadline > 0
              || !Waits.pause(Duration.ofMillis(500))) {
            throw e;
          }
        }
      }
    };
  }

  private static Optional<RestoreMark> offerOnce(KnownCluster cluster, String mark)
      throws IOException {
    NodeView node =
        new StatusClient()
            .ask(cluster.places()).stream()
                .filter(NodeView::reachable)
                .findFirst()
                .orElseThrow(() -> new CommandFailure(ExitCode.NOBODY, "no node answers"));
    if (!node.status().orElseThrow().has(RestoreMark.FIELD)) {
      return Optional.empty();
    }
    JsonNode newest =
        new ServiceClient(node.place(), RestoreMark.FIELD)
            .call(RestoreMark.PATH, mark.getBytes(UTF_8), progress -> {});
    return Optional.of(newest.asText()).filter(json -> !json.isEmpty()).map(RestoreMark::parse);
  }
}
