package dev.troupe.bench.network;

import dev.troupe.bench.launch.Nodes;
import dev.troupe.bench.launch.TroupeNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Where Troupe's nodes run.
 *
 * @param roundTrip between the machines of {@code init}; empty for {@code up} on loopback
 */
public record Deployment(Path launcher, Optional<Duration> roundTrip) {

  /** Nodes that are not started yet, with further settings for all of them. */
  public Nodes nodes(Path folder, String settings) {
    return roundTrip.isPresent()
        ? new InitCluster(launcher, folder, settings, roundTrip.get())
        : new TroupeNodes(launcher, folder, settings);
  }

  /** How the nodes are started, for a report. */
  public String label() {
    return roundTrip
        .map(time -> "./troupe init, with TLS and round trips of " + time.toNanos() / 1e6 + " ms")
        .orElse("./troupe up");
  }
}
