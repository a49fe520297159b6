package dev.troupe.app.tx;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.raft.RaftStatus;
import dev.troupe.tx.HostedCoordinator;
import dev.troupe.tx.HostedCoordinator.Backlog;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a node with the role shows of it. It asks the coordinator, which may run on another node.
 */
final class TxPart implements NodeService.Running {
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);
  private static final Duration SILENT = Duration.ofSeconds(4);

  private final HostedCoordinator coordinator;
  private final Cancellable asking;
  private volatile CompletableFuture<?> question = CompletableFuture.completedFuture(null);
  private volatile Backlog last = new Backlog(List.of(), List.of());
  private volatile long heardAt = System.nanoTime() - SILENT.toNanos();

  TxPart(ActorSystem<?> system, HostedCoordinator coordinator) {
    this.coordinator = coordinator;
    this.asking =
        system
            .scheduler()
            .scheduleWithFixedDelay(Duration.ZERO, ASK_AGAIN, this::ask, system.executionContext());
  }

  private void ask() {
    if (question.isDone()) {
      question = coordinator.backlog().thenAccept(this::hear).toCompletableFuture();
    }
  }

  private void hear(Backlog told) {
    last = told;
    heardAt = System.nanoTime();
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    Backlog known = last;
    ServiceStatus status =
        System.nanoTime() - heardAt < SILENT.toNanos()
            ? ServiceStatus.ready()
            : ServiceStatus.unready("does not hear the coordinator");
    status
        .details()
        .put("coordinator", coordinator.node().orElse(null))
        .put("unfinished", known.unfinished().size())
        .put("heuristicOutcomes", known.heuristics().size());
    if (!known.heuristics().isEmpty()) {
      status.degrade(
          "there are heuristic outcomes; see `troupe tx in-doubt coordinator@HOST:PORT`");
    }
    return CompletableFuture.completedFuture(status);
  }

  @Override
  public List<String> actors() {
    return coordinator.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    TxGauges.bind(registry, () -> last);
  }

  @Override
  public void close() {
    asking.cancel();
  }
}
