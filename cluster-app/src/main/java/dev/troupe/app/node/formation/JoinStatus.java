package dev.troupe.app.node.formation;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/** Whether a node without a vote is in the voters' cluster, as an entry among its services. */
public final class JoinStatus implements Extension, NodeService.Running {
  public static final String NAME = "cluster";

  private static final ExtensionId<JoinStatus> ID =
      new NodeExtensionId<>(system -> new JoinStatus());

  private final AtomicReference<Optional<String>> problem =
      new AtomicReference<>(Optional.of("asks its seeds"));

  private JoinStatus() {}

  public static JoinStatus of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Returns whether that is news. */
  boolean set(Optional<String> now) {
    return !problem.getAndSet(now).equals(now);
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    return CompletableFuture.completedFuture(
        problem.get().map(ServiceStatus::unready).orElseGet(ServiceStatus::ready));
  }

  @Override
  public void close() {}
}
