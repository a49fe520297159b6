package dev.troupe.tx;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.MastersJournal;
import dev.troupe.net.NodeClock;
import dev.troupe.tx.node.MemberRoutes;
import dev.troupe.tx.site.Hints;
import dev.troupe.tx.site.SiteNetwork;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * The coordinator as one of the masters of Troupe's own nodes, for {@code TxApplication}s. Every
 * voter starts it once.
 */
@InternalApi
public final class HostedCoordinator {
  /** What the coordinator cannot end by itself, or is just ending. */
  public record Backlog(List<Unfinished> unfinished, List<HeuristicOutcome> heuristics) {}

  /** Where the masters are pinned, the coordinator lives with the master of GFS. */
  private static final String MASTERS_ROLE = "gfs";

  private final ClusterNode node;
  private final List<String> actors;
  private final Transactions client;

  private HostedCoordinator(ActorSystem<?> system) {
    this.node = ClusterNode.get(system);
    TxSettings settings = TxSettings.of(system.settings().config()).on(MastersJournal.of(system));
    TxSetup setup =
        new TxSetup(
            settings,
            node.network(),
            NodeClock.system(),
            new SecureRandom(),
            MemberRoutes.COORDINATOR);
    this.actors =
        node.masters()
            .host(
                MASTERS_ROLE,
                Site.actor(MemberRoutes.COORDINATOR.name()),
                ReplicatedSite.confirmed(setup, Coordinator::create));
    this.client =
        Transactions.connect(
            system, setup.over(new SiteNetwork(node.network(), this::toMasters, Hints.NONE)));
  }

  /** On a node without a vote it only finds the coordinator. */
  public static HostedCoordinator start(ActorSystem<?> system) {
    return new HostedCoordinator(system);
  }

  private void toMasters(Address to, KryoMessage message) {
    node()
        .map(name -> node.directory().nodes().get(name))
        .ifPresent(there -> node.network().send(there.address(to.actor()), message));
  }

  /** The node that has the masters, where known. */
  public Optional<String> node() {
    return node.masters().node(MASTERS_ROLE);
  }

  /** The actors below {@code /system} that must never end. */
  public List<String> actors() {
    return actors;
  }

  /** Asks the coordinator, wherever it is. */
  public CompletionStage<Backlog> backlog() {
    return client
        .list(MemberRoutes.COORDINATOR)
        .thenApply(listed -> new Backlog(listed.all(), listed.heuristics()));
  }
}
