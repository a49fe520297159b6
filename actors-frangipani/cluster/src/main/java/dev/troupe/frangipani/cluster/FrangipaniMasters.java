package dev.troupe.frangipani.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Masters;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.lock.LockStatus;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalManager;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.net.NodeWorld;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Runs Petal's manager and the lock server when this node's turn comes. Both use the plain network:
 * their epochs fence them, and a round of Raft for each lock would cost more than the lock.
 */
final class FrangipaniMasters {
  /** Where a program pins its masters, these two live with the master of GFS. */
  static final String ROLE = "gfs";

  private final ClusterNode node;
  private final FrangipaniNode.Setup setup;
  private final FrangipaniSettings settings;
  private final Hints hints;
  private final List<String> actors = new ArrayList<>();
  private volatile LockStatus locks = LockStatus.STARTING;

  FrangipaniMasters(ClusterNode node, FrangipaniNode.Setup setup, Hints hints) {
    this.node = node;
    this.setup = setup;
    this.settings = setup.settings();
    this.hints = hints;
    actors.addAll(node.masters().host(ROLE, PetalMessage.MANAGER, this::beginManager));
    actors.addAll(node.masters().host(ROLE, LockServer.NAME, this::beginLockServer));
  }

  private Behavior<?> beginManager(Masters.Run run) {
    ServerRoster servers = setup.roster().apply(run);
    return PetalManager.create(
        settings.petal(), node.network(), servers::count, servers::isRetiring, hints);
  }

  private Behavior<?> beginLockServer(Masters.Run run) {
    run.atEnd(() -> locks = LockStatus.STARTING);
    NodeWorld here =
        NodeWorld.real(node.network(), () -> List.of(node.address(PetalMessage.MANAGER)));
    return LockServer.create(settings.lock(), here, hints, run::whenConfirmed, now -> locks = now);
  }

  LockStatus locks() {
    return locks;
  }

  List<String> actors() {
    return actors;
  }
}
