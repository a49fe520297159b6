package dev.troupe.gfs.cluster;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.Once;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/** Lets a node follow the master and run it when its turn comes, and knows where it is. */
final class MasterHost implements Peers {
  private static final String STANDBY = "gfs-standby";

  /** Begins the role by which a voter tells how many files its heap holds. */
  static final String FILES = "gfs-files-";

  /** The role of a voter whose number follows its heap. */
  static final String FILES_AUTO = FILES + "auto";

  private final ClusterNode node;
  private final Directory directory;
  private final GfsSettings settings;
  private final List<Consumer<MasterStatus>> listeners = new CopyOnWriteArrayList<>();
  private final Supplier<ActorRef<Standby.Command>> standby = new Once<>(this::startStandby);
  private final List<String> actors;

  /** By voter; remembered, since one that has stopped must hold all names when it is back. */
  private final Map<String, Integer> files = new ConcurrentHashMap<>();

  private final Set<String> withFixedFiles = ConcurrentHashMap.newKeySet();

  private volatile MasterStatus status = MasterStatus.RECOVERING;

  MasterHost(ClusterNode node) {
    this.node = node;
    this.settings = GfsSettings.of(node.system().settings().config());
    this.directory = node.directory();
    this.actors = new ArrayList<>(node.masters().host(GfsNode.ROLE, GfsActors.MASTER, this::begin));
    if (!actors.isEmpty()) {
      actors.add(standby.get().path().name());

      directory.subscribe(nodes -> nodes.values().forEach(this::noteFiles));
      GfsNode.filesRoles(settings).forEach(node::announce);
    }
  }

  private ActorRef<Standby.Command> startStandby() {
    return node.system()
        .systemActorOf(
            Standby.create(settings, new SecureRandom(), node.masters()::nextWrite),
            STANDBY,
            Props.empty());
  }

  private void noteFiles(Directory.Node other) {
    other.roles().stream()
        .filter(role -> role.matches(FILES + "[0-9]{1,9}"))
        .forEach(role -> noteFiles(other, Integer.parseInt(role.substring(FILES.length()))));
  }

  private void noteFiles(Directory.Node other, int max) {
    files.put(other.name(), max);
    if (other.roles().contains(FILES_AUTO)) {
      withFixedFiles.remove(other.name());
    } else {
      withFixedFiles.add(other.name());
    }
  }

  @Override
  public boolean filesFollowHeaps() {
    return node.masters().candidates().stream().noneMatch(withFixedFiles::contains);
  }

  @Override
  public int mostFiles() {
    return node.masters().candidates().stream()
        .mapToInt(voter -> files.getOrDefault(voter, Integer.MAX_VALUE))
        .reduce(Integer.MAX_VALUE, Math::min);
  }

  private Behavior<?> begin(Masters.Run run) {
    run.atEnd(() -> onStatus(MasterStatus.RECOVERING));
    MasterRun own = new MasterRun(run, node.network());
    return MasterNode.create(
        new Setup(
            settings,
            own,
            NodeClock.system(),
            new SecureRandom(),
            this::onStatus,
            this,
            run::whenConfirmed),
        standby.get());
  }

  private void onStatus(MasterStatus now) {
    status = now;
    listeners.forEach(listener -> listener.accept(now));
  }

  MasterStatus status() {
    return status;
  }

  void subscribe(Consumer<MasterStatus> listener) {
    listeners.add(listener);
  }

  List<String> actors() {
    return actors;
  }

  Optional<String> node() {
    return node.masters().node(GfsNode.ROLE);
  }

  Optional<Address> address() {
    return node()
        .map(name -> directory.nodes().get(name))
        .map(there -> there.address(GfsActors.MASTER));
  }

  /** Only the master's own node does, so that no node sends to all. */
  void tellWhoIsReachable() {
    if (node().equals(Optional.of(node.name()))) {
      Address master = node.address(GfsActors.MASTER);
      for (Directory.Node other : directory.playing(GfsNode.ROLE)) {
        node.network().send(master, new NodeReachable(other.name(), other.reachable()));
      }
      for (String voter : votersStillJoining()) {
        node.network().send(master, new NodeReachable(voter, true));
      }
    }
  }

  @Override
  public List<String> expected() {
    // In this order, so that one which announces its chunkserver meanwhile is among them.
    List<String> names = new ArrayList<>(votersStillJoining());
    directory.playing(GfsNode.ROLE).stream()
        .filter(Directory.Node::reachable)
        .forEach(other -> names.add(other.name()));
    return names;
  }

  /**
   * A majority has elected this master, which needs no membership. The cluster is still forming
   * while the directory shows fewer nodes than that, or a member has yet to announce its systems.
   */
  private List<String> votersStillJoining() {
    boolean announcing = directory.awaitsAnnouncements();
    Set<String> voters = node.groups().voters().keySet();
    Map<String, Directory.Node> known = directory.nodes();
    return known.size() > voters.size() / 2 && !announcing
        ? List.of()
        : voters.stream().filter(voter -> showsNoSystem(known.get(voter))).toList();
  }

  private static boolean showsNoSystem(Directory.Node voter) {
    return voter == null
        || (voter.reachable() && voter.roles().equals(Set.of(Directory.CLUSTER_NODE)));
  }
}
