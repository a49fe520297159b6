package dev.troupe.app.frangipani;

import dev.troupe.app.gfs.GfsService;
import dev.troupe.app.node.Masters;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeSettings;
import dev.troupe.app.node.Roster;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.lock.LockStatus;
import dev.troupe.frangipani.petal.PetalManager;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Runs Petal's manager and the lock server when this node's turn comes. Both use the plain lane:
 * their epochs fence them, and a round of Raft for each lock would cost more than the lock.
 */
final class FrangipaniMasters {
  private final NodeContext node;
  private final FrangipaniSettings settings;
  private final List<String> actors = new ArrayList<>();
  private final ClusterHostKeys hostKeys;
  private volatile LockStatus locks = LockStatus.STARTING;

  FrangipaniMasters(NodeContext node) {
    this.node = node;
    settings = FrangipaniSettings.of(node.system().settings().config());
    actors.addAll(node.masters().host(GfsService.NAME, PetalManager.NAME, this::beginManager));
    actors.addAll(node.masters().host(GfsService.NAME, LockServer.NAME, this::beginLockServer));
    hostKeys = new ClusterHostKeys(node);
    actors.addAll(hostKeys.actors());
  }

  private Behavior<?> beginManager(Masters.Run run) {
    Roster servers = Roster.start(node, FrangipaniService.NAME);
    run.atEnd(servers::close);
    // In doubt many: too small a number would let one copy pass for enough.
    return PetalManager.create(
        settings.petal(),
        node.network(),
        () -> servers.names().map(Set::size).orElse(NodeSettings.MAX_MEMBERS),
        name -> servers.names().filter(names -> !names.contains(name)).isPresent());
  }

  private Behavior<?> beginLockServer(Masters.Run run) {
    run.atEnd(() -> locks = LockStatus.STARTING);
    return LockServer.create(
        settings.lock(), towardsHome(), run::whenConfirmed, now -> locks = now);
  }

  /** The nodes with a Petal server, and the masters' node, which need not have one. */
  NodeWorld world() {
    return NodeWorld.real(node.network(), this::addresses);
  }

  /**
   * The masters' node alone, as any other counts a heartbeat as a dropped message. A removed node
   * knows none, so it calls on all while its partitions move away.
   */
  NodeWorld towardsHome() {
    return NodeWorld.real(
        node.network(),
        () ->
            home()
                .map(node.cluster().nodes()::get)
                .map(there -> List.of(there.address(PetalManager.NAME)))
                .orElseGet(this::addresses));
  }

  private List<Address> addresses() {
    String home = home().orElse("");
    return node.cluster().nodes().values().stream()
        .filter(
            other -> other.roles().contains(FrangipaniService.NAME) || other.name().equals(home))
        .map(other -> other.address(PetalServer.NAME))
        .toList();
  }

  /** The node that runs both now, where known. */
  Optional<String> home() {
    return node.masters().node(GfsService.NAME);
  }

  ClusterHostKeys hostKeys() {
    return hostKeys;
  }

  LockStatus locks() {
    return locks;
  }

  List<String> actors() {
    return actors;
  }
}
