package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.PetalMessage.GetMap;
import dev.troupe.frangipani.petal.PetalMessage.HasGeneration;
import dev.troupe.frangipani.petal.PetalMessage.Heartbeat;
import dev.troupe.frangipani.petal.PetalMessage.ManagerBehind;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Result;
import dev.troupe.frangipani.petal.server.Absences;
import dev.troupe.frangipani.petal.server.Assignment;
import dev.troupe.frangipani.petal.server.DiskQueue;
import dev.troupe.frangipani.petal.server.Epoch;
import dev.troupe.frangipani.petal.server.Scrubber;
import dev.troupe.frangipani.petal.store.BlockStore;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;

/**
 * Keeps its partitions of the virtual disk. A store that fails is opened anew, and the server comes
 * back in a new incarnation, as after a crash.
 */
@InternalApi
public final class PetalServer {
  /** Its name in the network. */
  public static final String NAME = "petal";

  /** The dispatcher for its disk, in {@code reference.conf}. */
  public static final String DISK_DISPATCHER = "troupe.frangipani.petal.disk-dispatcher";

  /** Requests beyond so many bytes are dropped, and their clients repeat them. */
  public static final long WAITING_BYTES = 16 << 20;

  private static final int EARLY_MESSAGES = 32;

  /** In units of {@code down-after}. */
  private static final int HANGS_AFTER = 10;

  /** How long a write waits for the other parts of its bundle, which may never come. */
  private static final Duration HOLD_LIMIT = Duration.ofMillis(5);

  private enum Timer implements ServerCommand {
    TICK,
    RELEASE,
    OPEN
  }

  private record FromDisk(Runnable callback) implements ServerCommand {}

  private record DiskFailed(Exception cause) implements ServerCommand {}

  private final ActorContext<ServerCommand> context;
  private final TimerScheduler<ServerCommand> timers;
  private final PetalSettings settings;
  private final NodeWorld world;
  private final BlockStore.Opener store;
  private final Consumer<PetalStatus> watcher;
  private final Address address;
  private final Absences absences;
  private final Map<Integer, Scrubber> scrubbers = new HashMap<>();

  /** Of an epoch whose map is still on its way here. */
  private final Deque<PetalMessage> early = new ArrayDeque<>();

  private DiskQueue disk;
  private Server self;
  private Assignment assignment;
  private Heartbeat told;
  private List<Address> toldNodes;
  private long ticksSinceDisk;
  private String failure = "";
  private DiskQueue.Opened opened;

  /** Why the manager makes no map, and for how many more ticks that counts. */
  private String managerProblem = "";

  private long managerProblemTicks;

  private PetalServer(
      ActorContext<ServerCommand> context,
      TimerScheduler<ServerCommand> timers,
      PetalSettings settings,
      NodeWorld world,
      BlockStore.Opener store,
      Consumer<PetalStatus> watcher) {
    this.context = context;
    this.timers = timers;
    this.settings = settings;
    this.world = world;
    this.store = store;
    this.watcher = watcher;
    absences = new Absences(settings);
    address = world.network().register(NAME, PetalMessage.class, context.getSelf());
  }

  /**
   * To run once on each node that has a disk for Petal.
   *
   * @param world the manager runs on one of its nodes
   * @param watcher hears at each heartbeat how the server stands; it must not block
   */
  public static Behavior<ServerCommand> create(
      PetalSettings settings,
      NodeWorld world,
      BlockStore.Opener store,
      Consumer<PetalStatus> watcher) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Timer.TICK, settings.heartbeat());
          return Behaviors.setup(
              context ->
                  new PetalServer(context, timers, settings, world, store, watcher).opening());
        });
  }

  private Behavior<ServerCommand> opening() {
    ActorRef<ServerCommand> actor = context.getSelf();
    Executor thread =
        context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(DISK_DISPATCHER));
    disk =
        new DiskQueue(
            store,
            thread,
            callback -> actor.tell(new FromDisk(callback)),
            cause -> actor.tell(new DiskFailed(cause)),
            () -> timers.startSingleTimer(Timer.RELEASE, HOLD_LIMIT));
    self = null;
    disk.open(
        found -> {
          opened = found;
          self = new Server(found.disk(), world.random().nextLong(), address, true);
        });
    return withDisk()
        .onMessage(
            FromDisk.class,
            done -> {
              done.callback().run();
              return self == null ? Behaviors.same() : serving();
            })
        .onAnyMessage(tooEarly -> Behaviors.same())
        .build();
  }

  private Behavior<ServerCommand> serving() {
    ticksSinceDisk = 0;
    begin(PetalMap.NONE);
    return withDisk()
        .onMessage(FromDisk.class, done -> stay(done.callback()))
        .onMessage(PetalMessage.class, message -> stay(() -> onMessage(message)))
        .onMessageEquals(Timer.TICK, () -> stay(this::onTick))
        .onMessageEquals(Timer.RELEASE, () -> stay(disk::release))
        .build();
  }

  private Behavior<ServerCommand> failed(DiskFailed failed) {
    disk.close();
    String cause = String.valueOf(failed.cause().getMessage());
    if (!cause.equals(failure)) {
      context
          .getLog()
          .error(
              "Petal's store has failed; the server opens it again until it works", failed.cause());
    }
    failure = cause;
    watcher.accept(new PetalStatus(PetalStatus.State.OPENING, PetalMap.NONE, 0, 0, cause));
    // Long enough for the others to go on without a disk that fails at each write.
    context.scheduleOnce(settings.downAfter().multipliedBy(2), context.getSelf(), Timer.OPEN);
    return Behaviors.receiveMessage(
        message -> message == Timer.OPEN ? opening() : Behaviors.same());
  }

  private BehaviorBuilder<ServerCommand> withDisk() {
    return Behaviors.receive(ServerCommand.class)
        .onMessage(DiskFailed.class, this::failed)
        .onSignal(PostStop.class, stop -> stay(disk::close));
  }

  private static Behavior<ServerCommand> stay(Runnable work) {
    work.run();
    return Behaviors.same();
  }

  private void onMessage(PetalMessage message) {
    PetalMap map = assignment.map();
    if (message instanceof PetalMap later) {
      if (later.epoch() > map.epoch() && later.servers().contains(self)) {
        adopt(later);
      }
    } else if (message instanceof ManagerBehind behind) {
      onManagerBehind(behind);
    } else if (message instanceof GetMap ask && ask.known() < map.epoch()) {
      world.network().send(ask.from(), map);
    } else if (epochOf(message) == map.epoch()) {
      assignment.onMessage(message);
    } else if (epochOf(message) > map.epoch() && early.size() < EARLY_MESSAGES) {
      early.add(message);
    } else if (message instanceof Request stale) {
      world.network().send(stale.from(), map);
    }
  }

  private void adopt(PetalMap later) {
    if (later.snapshots().generation() < opened.generation()) {
      world.broadcast(PetalMessage.MANAGER, new HasGeneration(opened.generation()));
      return;
    }
    assignment.end(later);
    failure = "";
    disk.enter(later.epoch());
    begin(later);
  }

  private void onManagerBehind(ManagerBehind behind) {
    String problem =
        "the masters' journal is older than the blocks on "
            + String.join(", ", behind.nodes())
            + ": see \"Petal has no map\" in docs/operate/faults.md";
    if (!problem.equals(managerProblem)) {
      context.getLog().error("Petal's manager has stopped, because {}", problem);
    }
    managerProblem = problem;
    managerProblemTicks = settings.ticks(settings.downAfter());
  }

  private static long epochOf(PetalMessage message) {
    if (message instanceof Request request) {
      return request.epoch();
    } else if (message instanceof Order order) {
      return order.epoch();
    }
    return message instanceof Result result ? result.epoch() : -1;
  }

  private void begin(PetalMap map) {
    assignment = new Assignment(new Epoch(map, self, settings, world, disk, absences, scrubbers));
    for (int waiting = early.size(); waiting > 0; waiting--) {
      onMessage(early.remove());
    }
    beat();
  }

  private void onTick() {
    if (--managerProblemTicks < 0) {
      managerProblem = "";
    }
    absences.tick(assignment.map());
    assignment.tick();
    if (ticksSinceDisk++ == 0) {
      disk.measure();
      disk.read(
          replica -> {
            replica.tick();
            return replica;
          },
          answered -> ticksSinceDisk = 0);
    }
    beat();
  }

  /**
   * A server whose disk hangs falls silent. One whose disk is only slow must not: a catch-up would
   * slow it more.
   */
  private void beat() {
    if (ticksSinceDisk < HANGS_AFTER * settings.ticks(settings.downAfter())) {
      long used = disk.used(KeyRange.ALL);
      long epoch =
          assignment.map().epoch() == 0 && used > 0 ? opened.epoch() : assignment.map().epoch();
      tell(
          new Heartbeat(
              self, epoch, assignment.settled(), assignment.unreached(), used, disk.free()));
      watcher.accept(
          new PetalStatus(assignment.state(), assignment.map(), used, disk.free(), managerProblem));
    }
  }

  /** The next map may wait for a heartbeat that differs from the last one, or goes elsewhere. */
  private void tell(Heartbeat heartbeat) {
    List<Address> nodes = world.nodes().get();
    boolean waits = nodes.equals(toldNodes) && isNoNews(heartbeat);
    Duration slack = waits ? settings.heartbeat().dividedBy(2) : Duration.ZERO;
    told = heartbeat;
    toldNodes = nodes;
    for (Address node : nodes) {
      world.network().sendWithBeat(node.of(PetalMessage.MANAGER), heartbeat, slack);
    }
  }

  private boolean isNoNews(Heartbeat now) {
    return now.server().equals(told.server())
        && now.epoch() == told.epoch()
        && now.settled().equals(told.settled())
        && now.unreached().isEmpty();
  }
}
