package dev.troupe.vmft;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.Masters;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.net.NodeClock;
import dev.troupe.vmft.arbiter.Arbiter;
import dev.troupe.vmft.copy.Checkpoints;
import dev.troupe.vmft.gateway.NettyPorts;
import dev.troupe.vmft.machine.Loader;
import dev.troupe.vmft.node.Client;
import dev.troupe.vmft.node.Hypervisor;
import dev.troupe.vmft.node.NodeGuests;
import dev.troupe.vmft.protocol.Alarm;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.storage.BudgetedFolder;
import dev.troupe.vmft.storage.Folder;
import dev.troupe.vmft.storage.Library;
import dev.troupe.vmft.storage.ReservedSpace;
import dev.troupe.vmft.wasm.WasmLoader;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.annotation.InternalApi;

/**
 * Fault-tolerant guests on one member of a Pekko cluster. The arbiter runs on the voter that leads
 * the masters' group, so every voter calls {@link #get} at its start.
 */
public final class VmNode implements Extension {
  /** Its role in the cluster's directory, and the name of its folder. */
  public static final String ROLE = "vm";

  /** Where the masters are pinned, the arbiter lives with the master of GFS. */
  private static final String MASTERS_ROLE = "gfs";

  private static final Duration RESIZE_EVERY = Duration.ofMillis(500);

  /** The same on all nodes, so that both copies have space for the same calls. */
  private static final long STACK_BYTES = 32 << 20;

  private static final NodeExtensionId<StandBy> STAND_BY = new NodeExtensionId<>(StandBy::of);
  private static final NodeExtensionId<VmNode> ID = new NodeExtensionId<>(VmNode::new);

  /** What a node needs without guests of its own: the arbiter, and the calls. */
  private record StandBy(Host host, NodeGuests guests, List<String> actors) implements Extension {
    static StandBy of(ActorSystem<?> system) {
      VmSettings settings = VmSettings.of(system.settings().config());
      ClusterNode node = ClusterNode.get(system);
      Directory directory = node.directory();
      Masters masters = node.masters();
      SecureRandom random = new SecureRandom();
      Host host =
          new Host(
              node.name(),
              random.nextLong(1, Long.MAX_VALUE),
              settings,
              node.network(),
              NodeClock.system(),
              Alarm.SYSTEM,
              random,
              threads(),
              name -> directory.nodes().containsKey(name),
              () -> masters.node(MASTERS_ROLE));
      Predicate<String> isSuspected =
          name ->
              Optional.ofNullable(directory.nodes().get(name))
                  .filter(Directory.Node::reachable)
                  .isEmpty();
      List<String> actors = new ArrayList<>(List.of(Client.NAME));
      actors.addAll(
          masters.host(
              MASTERS_ROLE,
              Host.ARBITER,
              run -> Arbiter.create(host.on(run.network()), isSuspected)));
      NodeGuests guests =
          new NodeGuests(
              host,
              new NodeGuests.Spawner() {
                @Override
                public <M> ActorRef<M> spawn(Behavior<M> behavior, String name) {
                  return system.systemActorOf(behavior, name, Props.empty());
                }
              });
      system.classicSystem().registerOnTermination(guests::onTerminated);
      return new StandBy(host, guests, List.copyOf(actors));
    }
  }

  private final StandBy standBy;
  private final NodeGuests guests;
  private final ReservedSpace space;
  private final Checkpoints checkpoints;

  private VmNode(ActorSystem<?> system) throws IOException {
    Loader loader = WasmLoader.of(system.settings().config());
    standBy = STAND_BY.of(system);
    ClusterNode node = ClusterNode.get(system);
    NettyPorts ports =
        new NettyPorts(standBy.host().settings(), node.name(), node.address("").host());
    node.atStop(ports);
    guests = standBy.guests();
    Folder folder = Folder.Real.open(node.folder(ROLE));
    DiskAccount account = DiskBudget.of(system).forData(ROLE, node.folder(ROLE));
    space = new ReservedSpace(node.folder(ROLE), account);
    checkpoints =
        guests.hostGuests(
            new BudgetedFolder(folder, account, space),
            loader,
            ports,
            () -> node.directory().playing(ROLE).stream().map(Directory.Node::name).toList());
    system
        .scheduler()
        .scheduleWithFixedDelay(
            RESIZE_EVERY,
            RESIZE_EVERY,
            () -> space.resize(checkpoints.expectedBytes()),
            system.dispatchers().lookup(DispatcherSelector.blocking()));
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceStop(),
            "troupe-vm-checkpoints",
            this::writeCheckpoints);
    node.holdsData(
        ROLE,
        new GuestHandover(
            guests,
            name ->
                node.directory().playing(ROLE).stream()
                    .anyMatch(it -> it.name().equals(name) && it.reachable())));
    node.announce(ROLE);
  }

  /** Ends this node's copies. Completes when each is on the disk, or goes on at another node. */
  @InternalApi
  public CompletionStage<Done> writeCheckpoints() {
    space.beginStop();
    return guests.leave().thenApply(left -> Done.done());
  }

  /** Why a copy that is to stop cannot. It tries again every second. */
  @InternalApi
  public Optional<String> unwrittenCheckpoint() {
    return checkpoints.unwritten();
  }

  /** Why the disk keeps no space for the checkpoints of a stop. */
  @InternalApi
  public Optional<String> lackOfSpace() {
    return space.problem();
  }

  /**
   * A thread for each machine that computes, so that the operating system shares the processors
   * among them. Idle threads end by themselves.
   */
  private static Executor threads() {
    AtomicInteger count = new AtomicInteger();
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        10,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        work -> {
          Thread thread =
              new Thread(null, work, "troupe-vm-" + count.incrementAndGet(), STACK_BYTES);
          thread.setDaemon(true);
          return thread;
        });
  }

  /**
   * The one of this ActorSystem; the first call starts it.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static VmNode get(ClassicActorSystemProvider system) {
    return ID.of(system);
  }

  /**
   * Lets a voter that runs no guests have the arbiter when its turn comes.
   *
   * @return the actors below {@code /system} that must never end
   */
  @InternalApi
  public static List<String> standBy(ClassicActorSystemProvider system) {
    return STAND_BY.of(system).actors();
  }

  /** The guests, from a node that need not run any. Such a node refuses {@link Guests#run}. */
  @InternalApi
  public static Guests guestsOf(ClassicActorSystemProvider system) {
    return STAND_BY.of(system).guests();
  }

  /** Runs, shows and moves the cluster's guests. Calls wait until the arbiter is there. */
  public Guests guests() {
    return guests;
  }

  /** All guests as the arbiter last described them, about a second ago; none while it is away. */
  @InternalApi
  public List<GuestStatus> local() {
    return guests.lastHeard();
  }

  /** Whether the arbiter knows this node, and the node the guests. */
  public boolean isReady() {
    return guests.isReady();
  }

  /** The node that has the arbiter, where known. */
  public Optional<String> arbiterNode() {
    return standBy.host().arbiter().get();
  }

  /** The actors below {@code /system} that must never end. */
  @InternalApi
  public List<String> actors() {
    return Stream.concat(standBy.actors().stream(), Stream.of(Library.NAME, Hypervisor.NAME))
        .toList();
  }
}
