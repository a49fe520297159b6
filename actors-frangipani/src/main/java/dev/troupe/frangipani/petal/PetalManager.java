package dev.troupe.frangipani.petal;

import dev.troupe.frangipani.petal.PetalMessage.DeleteSnapshot;
import dev.troupe.frangipani.petal.PetalMessage.Fence;
import dev.troupe.frangipani.petal.PetalMessage.FenceSet;
import dev.troupe.frangipani.petal.PetalMessage.HasGeneration;
import dev.troupe.frangipani.petal.PetalMessage.Heartbeat;
import dev.troupe.frangipani.petal.PetalMessage.ManagerBehind;
import dev.troupe.frangipani.petal.PetalMessage.TakeSnapshot;
import dev.troupe.frangipani.petal.manager.Liveness;
import dev.troupe.frangipani.petal.manager.PetalRules;
import dev.troupe.frangipani.petal.manager.ServersAhead;
import dev.troupe.net.Address;
import dev.troupe.net.GuardedMaster;
import dev.troupe.net.Network;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The paper's global state manager: the one writer of the map. Each event of its journal is a whole
 * map. On the replicated journal a Raft group agrees on them, and a deposed manager can add none.
 * Reads and writes of blocks do not need it.
 */
@InternalApi
public final class PetalManager extends GuardedMaster<ManagerCommand, PetalMap, PetalMap> {

  /** Its name in the network and in the journal. */
  public static final String NAME = PetalMessage.MANAGER;

  private enum Tick implements ManagerCommand {
    INSTANCE
  }

  private static final Logger LOG = LoggerFactory.getLogger(PetalManager.class);

  private final TimerScheduler<ManagerCommand> timers;
  private final PetalSettings settings;
  private final Network network;
  private final IntSupplier servers;
  private final Predicate<String> leaves;
  private final Hints hints;
  private final Address self;
  private Liveness heard;
  private ServersAhead ahead;

  private PetalManager(
      ActorContext<ManagerCommand> context,
      TimerScheduler<ManagerCommand> timers,
      PetalSettings settings,
      Network network,
      IntSupplier servers,
      Predicate<String> leaves,
      Hints hints) {
    super(
        context,
        ManagerCommand.class,
        PetalMessage.MANAGER,
        settings.heartbeat(),
        settings.downAfter());
    this.timers = timers;
    this.settings = settings;
    this.network = network;
    this.servers = servers;
    this.leaves = leaves;
    this.hints = hints;
    this.self = network.register(PetalMessage.MANAGER, PetalMessage.class, context.getSelf());
  }

  /**
   * To run once in a cluster.
   *
   * @param servers how many the cluster is meant to have, dead or alive: one alone keeps one copy
   */
  public static Behavior<ManagerCommand> create(
      PetalSettings settings, Network network, IntSupplier servers) {
    return create(settings, network, servers, node -> false);
  }

  /**
   * The same; the servers of the nodes that {@code leaves} names hand their partitions to the
   * others, if those are enough.
   */
  public static Behavior<ManagerCommand> create(
      PetalSettings settings, Network network, IntSupplier servers, Predicate<String> leaves) {
    return create(settings, network, servers, leaves, Hints.NONE);
  }

  /** The same; it goes on sooner without a silent server that the cluster suspects too. */
  public static Behavior<ManagerCommand> create(
      PetalSettings settings,
      Network network,
      IntSupplier servers,
      Predicate<String> leaves,
      Hints hints) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new PetalManager(context, timers, settings, network, servers, leaves, hints)
                        .guarded()));
  }

  @Override
  public PetalMap emptyState() {
    return PetalMap.NONE;
  }

  @Override
  public EventHandler<PetalMap, PetalMap> eventHandler() {
    return (before, after) -> after;
  }

  @Override
  public String journalPluginId() {
    return settings.journalPlugin().isEmpty() ? super.journalPluginId() : settings.journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return settings.snapshotPlugin().isEmpty()
        ? super.snapshotPluginId()
        : settings.snapshotPlugin();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(50, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<PetalMap> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            map -> {
              heard = new Liveness(settings, hints);
              ahead = new ServersAhead(settings);
              timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.heartbeat());
            })
        .build();
  }

  @Override
  public CommandHandler<ManagerCommand, PetalMap, PetalMap> commandHandler() {
    return releasing(handlers());
  }

  private CommandHandler<ManagerCommand, PetalMap, PetalMap> handlers() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Tick.class, this::onTick)
        .onCommand(Heartbeat.class, this::onHeartbeat)
        .onCommand(Fence.class, this::onFence)
        .onCommand(TakeSnapshot.class, this::onTake)
        .onCommand(
            HasGeneration.class,
            (map, has) -> change(map, map.with(map.snapshots().reaching(has.generation()))))
        .onCommand(
            DeleteSnapshot.class,
            (map, delete) -> change(map, map.with(map.snapshots().without(delete.snapshot()))))
        .onAnyCommand(() -> Effect().unhandled());
  }

  private Effect<PetalMap, PetalMap> onTick(PetalMap map, Tick tick) {
    heard.tick();
    ahead.tick();
    return revise(map);
  }

  private Effect<PetalMap, PetalMap> onHeartbeat(PetalMap map, Heartbeat heartbeat) {
    boolean isAhead = ahead.hear(heartbeat, map);
    if (ahead.isLasting()) {
      network.send(heartbeat.server().address(), new ManagerBehind(ahead.nodes()));
    }
    if (isAhead) {
      return Effect().none();
    } else if (heartbeat.epoch() < map.epoch()) {
      network.send(heartbeat.server().address(), map);
    }
    heard.hear(heartbeat, map);
    // Writers wait for a pending snapshot; all else can wait for the next tick.
    return map.snapshots().pending().isPresent() ? revise(map) : Effect().none();
  }

  private Effect<PetalMap, PetalMap> onFence(PetalMap map, Fence fence) {
    if (fence.leases().serial() > map.leases().serial()) {
      return change(map, map.with(fence.leases()));
    } else if (heard.allHaveAdopted(map)) {
      network.send(fence.from(), new FenceSet(map.leases()));
    }
    return Effect().none();
  }

  private Effect<PetalMap, PetalMap> onTake(PetalMap map, TakeSnapshot take) {
    return map.servesAll() && map.snapshots().admit(take.snapshot())
        ? change(map, map.with(map.snapshots().withPending(Optional.of(take.snapshot()))))
        : Effect().none();
  }

  private Effect<PetalMap, PetalMap> revise(PetalMap map) {
    int min = Math.max(1, Math.min(settings.leastCopies(), servers.getAsInt()));
    return change(map, PetalRules.revise(map, heard, settings, min, leaves));
  }

  private Effect<PetalMap, PetalMap> change(PetalMap map, PetalMap wanted) {
    // A server that is offered a map before it is heard could not be told from one that is ahead.
    if (wanted.partitions().isEmpty()
        || ahead.any()
        || !heard.hasHeardAllOf(wanted)
        || (wanted.equals(map) && map.manager().equals(Optional.of(self)))) {
      return Effect().none();
    }
    return Effect().persist(wanted.next(self)).thenRun(this::publish);
  }

  private void publish(PetalMap map) {
    List<Address> up = map.servers().stream().filter(Server::up).map(Server::address).toList();
    up.forEach(server -> network.send(server, map));
    LOG.info(
        "Petal's map {}: servers {}, {} partitions degraded",
        map.epoch(),
        up.stream().map(Address::node).sorted().toList(),
        map.degraded());
  }
}
