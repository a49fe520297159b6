package dev.troupe.app.demo;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.Screen;
import dev.troupe.app.ops.LocalCluster;
import dev.troupe.app.ops.NodeView;
import dev.troupe.app.ops.Place;
import dev.troupe.app.ops.Processes;
import dev.troupe.app.ops.Waits;
import java.time.Duration;
import java.util.Locale;

/** Kills a node's process while a job runs on it, and starts it again on its own data. */
final class NodeKill {

  private static final Duration RETURN_LIMIT = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(100);

  private final LocalCluster cluster;
  private final Screen screen;

  NodeKill(LocalCluster cluster, Screen screen) {
    this.cluster = cluster;
    this.screen = screen;
  }

  /**
   * Returns when the node serves again.
   *
   * @param when what the job is at, for the line that tells of it
   */
  void run(Place victim, String when) {
    ProcessHandle process =
        LocalCluster.process(victim)
            .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, victim.name() + " is gone"));
    long killed = System.nanoTime();
    process.destroyForcibly();
    screen.line("  SIGKILL to %s (pid %s), %s".formatted(victim.name(), process.pid(), when));
    if (!Waits.until(RETURN_LIMIT, POLL, () -> !Processes.isAlive(process))) {
      throw new CommandFailure(ExitCode.FAILED, victim.name() + " outlives SIGKILL");
    }
    failIfStopped();
    cluster.startMissing();
    if (!Waits.until(RETURN_LIMIT, POLL, () -> isReady(victim))) {
      throw new CommandFailure(
          ExitCode.FAILED, victim.name() + " is not back within " + RETURN_LIMIT);
    }
    screen.line(
        String.format(
            Locale.ROOT,
            "  %s is started again, on its own data, and serves %.1f s after the kill",
            victim.name(),
            (System.nanoTime() - killed) / 1e9));
  }

  /** The demo itself never kills the first node while a job runs: it coordinates the others. */
  void failIfStopped() {
    if (LocalCluster.process(cluster.file().places().get(0)).isEmpty()) {
      throw new CommandFailure(ExitCode.FAILED, "somebody has stopped all nodes of the demo");
    }
  }

  private boolean isReady(Place victim) {
    failIfStopped();
    return cluster.view().nodes().stream()
        .filter(node -> node.place().equals(victim))
        .anyMatch(NodeView::ready);
  }
}
