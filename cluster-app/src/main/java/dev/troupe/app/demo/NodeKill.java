package dev.troupe.app.demo;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.Screen;
import dev.troupe.app.local.LocalCluster;
import dev.troupe.app.place.Place;
import dev.troupe.app.process.Processes;
import dev.troupe.app.process.Waits;
import dev.troupe.app.status.NodeView;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Kills a node's process while a job runs on it, and starts it again on its own data. */
final class NodeKill {

  private static final Duration RETURN_LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(100);

  private final LocalCluster cluster;
  private final Screen screen;
  private final CompletableFuture<Place> first = new CompletableFuture<>();
  private volatile boolean oneIsKilled;

  NodeKill(LocalCluster cluster, Screen screen) {
    this.cluster = cluster;
    this.screen = screen;
  }

  /** Kills the node with the master of GFS and the job's coordinator. */
  void masters(String when) {
    Waits.until(RETURN_LIMIT, POLL, () -> active().map(first::complete).isPresent());
    first.completeExceptionally(CommandFailure.failed("no node has the master"));
    run(first.join(), "which has the master and the coordinator; " + when);
  }

  /** Kills one of the other two, the one without them if that is known. */
  void another(String when) {
    Waits.until(RETURN_LIMIT, POLL, () -> oneIsKilled || first.isCompletedExceptionally());
    Optional<Place> active = active();
    Place victim =
        cluster.file().places().stream()
            .filter(
                place -> !place.equals(first.getNow(null)) && !active.equals(Optional.of(place)))
            .findFirst()
            .orElseThrow();
    active.ifPresent(
        place -> screen.line("  " + place.name() + " has taken over the master and the job"));
    run(victim, when);
  }

  /** A node that {@link #masters} will leave alone. */
  Place withoutMasters() {
    Optional<Place> active = active();
    return cluster.file().places().stream()
        .filter(place -> !active.equals(Optional.of(place)))
        .findFirst()
        .orElseThrow();
  }

  private Optional<Place> active() {
    return cluster.view().nodes().stream()
        .filter(node -> node.services().at("/gfs/master").asText().equals(node.place().name()))
        .map(NodeView::place)
        .findFirst();
  }

  /**
   * Returns when the node serves again.
   *
   * @param when what the job is at, for the line that tells of it
   */
  private void run(Place victim, String when) {
    ProcessHandle process = process(victim);
    long killed = System.nanoTime();
    process.destroyForcibly();
    screen.line("  SIGKILL to %s (pid %s), %s".formatted(victim.name(), process.pid(), when));
    oneIsKilled = true;
    if (!Waits.until(RETURN_LIMIT, POLL, () -> !Processes.isAlive(process))) {
      throw CommandFailure.failed(victim.name() + " outlives SIGKILL");
    }
    failIfStopped();
    cluster.startMissing();
    if (!Waits.until(RETURN_LIMIT, POLL, () -> isReady(victim))) {
      throw CommandFailure.failed(victim.name() + " is not back within " + RETURN_LIMIT);
    }
    screen.line(
        String.format(
            Locale.ROOT,
            "  %s is started again, on its own data, and serves %.1f s after the kill",
            victim.name(),
            (System.nanoTime() - killed) / 1e9));
  }

  /** The demo itself never kills all nodes. */
  void failIfStopped() {
    if (cluster.file().places().stream().map(LocalCluster::process).allMatch(Optional::isEmpty)) {
      throw CommandFailure.failed("somebody has stopped all nodes of the demo");
    }
  }

  private boolean isReady(Place victim) {
    failIfStopped();
    return cluster.view().nodes().stream()
        .filter(node -> node.place().equals(victim))
        .anyMatch(NodeView::ready);
  }

  static ProcessHandle process(Place victim) {
    return LocalCluster.process(victim)
        .orElseThrow(
            () ->
                CommandFailure.failed(
                    victim.name()
                        + " has ended before the demo could kill it; run the demo again"));
  }
}
