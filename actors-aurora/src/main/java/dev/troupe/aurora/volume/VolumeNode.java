package dev.troupe.aurora.volume;

import dev.troupe.aurora.volume.VolumeMessage.InstanceReport;
import dev.troupe.aurora.volume.instance.BufferPool;
import dev.troupe.aurora.volume.instance.Instance;
import dev.troupe.aurora.volume.manager.Manager;
import dev.troupe.aurora.volume.storage.StorageNode;
import dev.troupe.aurora.volume.storage.Store;
import dev.troupe.aurora.volume.storage.VolumeSpace;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Draining;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;

/** The volume's participants on one node. */
@InternalApi
public final class VolumeNode {
  /** Its role in the cluster's directory, and the name of its folder. */
  public static final String ROLE = "aurora";

  /** Where the masters are pinned, the manager lives with the master of GFS. */
  private static final String MASTERS_ROLE = "gfs";

  private static final NodeExtensionId<StandBy> STAND_BY = new NodeExtensionId<>(StandBy::of);

  /** Starts an actor that is to live as long as the node. */
  interface Spawner {
    <M> ActorRef<M> spawn(Behavior<M> behavior, String name, Props props);
  }

  /** What a node has whether or not it also runs a database. */
  private record StandBy(VolumeAdmin admin, List<String> actors) implements Extension {
    static StandBy of(ActorSystem<?> system) {
      ClusterNode node = ClusterNode.get(system);
      VolumeSettings settings = VolumeSettings.of(system.settings().config());
      List<String> actors = new ArrayList<>(List.of(AdminClient.NAME));
      actors.addAll(
          node.masters()
              .host(
                  MASTERS_ROLE,
                  Host.MANAGER,
                  run -> Manager.create(host(node, settings, run.network()))));
      return new StandBy(
          new AdminClient(host(node, settings, node.network()), system::systemActorOf),
          List.copyOf(actors));
    }
  }

  private final Host host;
  private final BufferPool pool;
  private final ActorRef<InstanceInput> instance;

  private final List<String> actors =
      new ArrayList<>(List.of(Agent.NAME, Host.INSTANCE, Host.STORAGE_NODE));

  VolumeNode(Host host, Supplier<Store> store, Spawner spawner) {
    this.host = host;
    pool = new BufferPool(host, this::tellInstance);
    instance = spawner.spawn(Instance.create(host, pool), Host.INSTANCE, Props.empty());
    ActorRef<StorageNodeInput> storage =
        spawner.spawn(
            StorageNode.create(host, store),
            Host.STORAGE_NODE,
            DispatcherSelector.fromConfig(VolumeSettings.DISPATCHER));
    Runnable onConfiguration =
        () -> {
          storage.tell(StorageNode.Signal.RECONFIGURED);
          instance.tell(Instance.Signal.RECONFIGURED);
        };
    spawner.spawn(Agent.create(host, onConfiguration), Agent.NAME, Props.empty());
  }

  /** Starts them on a member of a Pekko cluster; once. */
  public static VolumeNode start(ActorSystem<?> system) {
    VolumeSettings settings = VolumeSettings.of(system.settings().config());
    KeptSettings.require(system.settings().config(), "troupe.aurora.volume.journal-plugin");
    ClusterNode node = ClusterNode.get(system);
    List<String> manager = standBy(system);
    VolumeSpace space = new VolumeSpace(node, ROLE, settings);
    VolumeNode started =
        new VolumeNode(
            host(node, settings, node.network()), space::openStore, system::systemActorOf);
    started.pool.limitGrowth(space::refusal);
    started.actors.addAll(manager);
    node.holdsData(ROLE, holder(admin(system)));
    node.announce(ROLE);
    return started;
  }

  /** Lets a voter run the manager when its turn comes, and names the actors for that. */
  public static List<String> standBy(ClassicActorSystemProvider system) {
    return STAND_BY.of(system).actors();
  }

  /** The operator's calls, on any member. */
  public static VolumeAdmin admin(ClassicActorSystemProvider system) {
    return STAND_BY.of(system).admin();
  }

  private static Host host(ClusterNode node, VolumeSettings settings, Network network) {
    Directory directory = node.directory();
    Masters masters = node.masters();
    return new Host(
        node.name(),
        settings,
        network,
        NodeClock.system(),
        new SecureRandom(),
        name -> directory.nodes().containsKey(name),
        () -> masters.node(MASTERS_ROLE));
  }

  private void tellInstance(InstanceInput input) {
    instance.tell(input);
  }

  public Volume volume() {
    return pool;
  }

  /** Whether it is the open writer, or a replica that hears one. */
  public boolean isReady() {
    InstanceReport now = host.instance;
    return now.state() == Volume.State.OPEN
        || (now.state() == Volume.State.FOLLOWING && !now.writerSilent());
  }

  public VolumeCounters counters() {
    return host.meters.read(host.instance, host.segments.size());
  }

  public Optional<String> managerNode() {
    return host.manager();
  }

  public List<String> actors() {
    return List.copyOf(actors);
  }

  /** Moves the segments and the writer off a node that leaves. */
  public static DataHolder holder(VolumeAdmin admin) {
    return new Draining(
        "the database",
        name -> admin.drain(name).thenApply(status -> handover(status, name)),
        admin::undrain);
  }

  private static Handover handover(VolumeStatus status, String leaving) {
    int left = status.segmentsOn(leaving);
    if (left > 0) {
      return Handover.moving(left + " segments to move");
    }
    return status.writer().equals(leaving) ? Handover.moving("the writer to move") : Handover.DONE;
  }
}
