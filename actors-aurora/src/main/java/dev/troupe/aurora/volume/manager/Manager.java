package dev.troupe.aurora.volume.manager;

import dev.troupe.aurora.volume.AdminClient;
import dev.troupe.aurora.volume.Agent;
import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Configuration.DrainedChanged;
import dev.troupe.aurora.volume.Configuration.Event;
import dev.troupe.aurora.volume.Configuration.Founded;
import dev.troupe.aurora.volume.Configuration.GroupChanged;
import dev.troupe.aurora.volume.Configuration.LogCut;
import dev.troupe.aurora.volume.Configuration.Replaced;
import dev.troupe.aurora.volume.Configuration.WriterAppointed;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Layout;
import dev.troupe.aurora.volume.ManagerInput;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.Volume;
import dev.troupe.aurora.volume.VolumeMessage.AcceptLoss;
import dev.troupe.aurora.volume.VolumeMessage.Configured;
import dev.troupe.aurora.volume.VolumeMessage.Cut;
import dev.troupe.aurora.volume.VolumeMessage.Described;
import dev.troupe.aurora.volume.VolumeMessage.Heartbeat;
import dev.troupe.aurora.volume.VolumeMessage.Inspected;
import dev.troupe.aurora.volume.VolumeMessage.Order;
import dev.troupe.aurora.volume.VolumeMessage.Recalled;
import dev.troupe.aurora.volume.VolumeMessage.ToManager;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.net.GuardedMaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The storage control plane (§3.3, §5), one of the cluster's masters. It places the segments,
 * appoints the writer, and records epochs and truncations. Reads and commits never pass it.
 */
public final class Manager extends GuardedMaster<ManagerInput, Event, Configuration> {
  private static final Logger LOG = LoggerFactory.getLogger(Manager.class);
  private static final int SNAPSHOT_EVENTS = 200;
  private static final int ZONES = 3;

  private enum Signal implements ManagerInput {
    TICK
  }

  private final ActorContext<ManagerInput> context;
  private final TimerScheduler<ManagerInput> timers;
  private final Host host;
  private Nodes nodes;
  private PromotionRules promotion;
  private JournalCheck check;
  private LossAcceptance loss;
  private long ticksWithNodes;

  private Manager(
      ActorContext<ManagerInput> context, TimerScheduler<ManagerInput> timers, Host host) {
    super(context, ManagerInput.class, Host.MANAGER, Duration.ofMillis(200), Duration.ofSeconds(2));
    this.context = context;
    this.timers = timers;
    this.host = host;
  }

  public static Behavior<ManagerInput> create(Host host) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Manager(context, timers, host).guarded()));
  }

  @Override
  public Configuration emptyState() {
    return Configuration.NONE;
  }

  @Override
  public EventHandler<Configuration, Event> eventHandler() {
    return Configuration::after;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    // Pekko deletes within as many intervals as it keeps; a write of several events can skip one.
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVENTS, 2).withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<Configuration> signalHandler() {
    return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), this::serve).build();
  }

  private void serve(Configuration recovered) {
    nodes = new Nodes(host.settings);
    promotion = new PromotionRules(host.settings, nodes, host.node);
    check = new JournalCheck(host, nodes);
    loss = new LossAcceptance(host, nodes);
    host.network.register(Host.MANAGER, ToManager.class, context.getSelf());
    timers.startSingleTimer(Signal.TICK, host.settings.tick());
  }

  @Override
  public CommandHandler<ManagerInput, Event, Configuration> commandHandler() {
    return releasing(handlers());
  }

  private CommandHandler<ManagerInput, Event, Configuration> handlers() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Heartbeat.class, this::onHeartbeat)
        .onCommand(Cut.class, this::onCut)
        .onCommand(Order.class, this::onOrder)
        .onCommand(Recalled.class, this::onRecalled)
        .onCommand(AcceptLoss.class, this::onAcceptLoss)
        .onCommand(Inspected.class, this::onInspected)
        .onAnyCommand((configuration, tick) -> onTick(configuration));
  }

  /**
   * Each tick sets the next, so that none pile up behind a slow write and age the nodes at once.
   */
  private Effect<Event, Configuration> onTick(Configuration configuration) {
    timers.startSingleTimer(Signal.TICK, host.settings.tick());
    nodes.onTick(check.known(configuration));
    loss.onTick();
    Optional<Event> takenOver = check.onTick(configuration);
    if (!check.isCurrent(configuration)) {
      return persist(takenOver.stream().toList(), now -> {});
    }
    PlacementRules placement = new PlacementRules(configuration, nodes);
    if (!configuration.isFounded()) {
      return persist(found(placement), now -> {});
    }
    List<Event> events = new ArrayList<>();
    // What only a minority learns could not be found again after the loss of the journal.
    boolean hearsQuorums = configuration.groups().stream().allMatch(nodes::hearsQuorum);
    promotion.next(configuration).filter(writer -> hearsQuorums).ifPresent(events::add);
    if (nodes.ticks() % 2 == 0) {
      for (ProtectionGroup group : configuration.groups()) {
        if (nodes.hearsQuorum(group)) {
          placement.next(group).map(GroupChanged::new).ifPresent(events::add);
        }
      }
    }
    return persist(events, now -> {});
  }

  /** With fewer than three zones it waits a moment for more; later ones get their share anyway. */
  private List<Event> found(PlacementRules placement) {
    ticksWithNodes = placement.zones() == 0 ? 0 : ticksWithNodes + 1;
    boolean mayHaveVolume = nodes.alive().stream().anyMatch(node -> node.disk() == 0);
    if ((mayHaveVolume && ticksWithNodes < host.settings.ticks(host.settings.callTimeout()))
        || (placement.zones() < ZONES && ticksWithNodes < host.settings.timeoutTicks())) {
      return List.of();
    }
    int groups = host.settings.groups();
    Layout layout = new Layout(groups, host.settings.rangeBytes() / Volume.PAGE_BYTES);
    long volume = host.random.nextLong(1, Long.MAX_VALUE);
    return List.of(new Founded(volume, layout, placement.found(groups)));
  }

  private Effect<Event, Configuration> onHeartbeat(Configuration configuration, Heartbeat beat) {
    if (!check.admit(configuration, beat)) {
      return Effect().none();
    }
    nodes.onHeartbeat(beat);
    Configuration known = check.known(configuration);
    if (beat.version() < known.version()) {
      tell(beat.node(), known);
    }
    if (!check.isCurrent(configuration)) {
      return Effect().none();
    }
    List<Event> events = new ArrayList<>(proofs(configuration, beat));
    long drainedDisk = configuration.drained().getOrDefault(beat.node(), beat.disk());
    if (beat.disk() != 0 && beat.disk() != drainedDisk) {
      events.add(new DrainedChanged(beat.node(), 0, false)); // a new node of that name
    }
    return persist(events, now -> {});
  }

  private static List<GroupChanged> proofs(Configuration configuration, Heartbeat beat) {
    List<Long> proven = beat.instance().proven();
    if (proven.isEmpty() || beat.instance().epoch() != configuration.epoch().number()) {
      return List.of();
    }
    List<GroupChanged> changes = new ArrayList<>();
    for (ProtectionGroup group : configuration.groups()) {
      List<Copy> members =
          group.members().stream()
              .map(it -> proven.contains(it.id()) ? it.asProven() : it)
              .toList();
      if (!members.equals(group.members())) {
        changes.add(
            new GroupChanged(new ProtectionGroup(group.number(), members, group.joiners())));
      }
    }
    return changes;
  }

  private Effect<Event, Configuration> onCut(Configuration configuration, Cut cut) {
    boolean current =
        check.isCurrent(configuration)
            && cut.volume() == configuration.volume()
            && cut.epoch() == configuration.epoch().number();
    long seenBelow = configuration.copies().mapToLong(nodes::seenBelow).min().orElse(0);
    return persist(current ? List.of(new LogCut(cut.at(), seenBelow)) : List.of(), now -> {});
  }

  private Effect<Event, Configuration> onOrder(Configuration configuration, Order order) {
    boolean drain = order.kind() == Order.Kind.DRAIN;
    boolean changes =
        order.kind() != Order.Kind.STATUS
            && drain != check.known(configuration).isDrained(order.node());
    if (changes && !check.isCurrent(configuration)) {
      return Effect().none(); // the caller asks again
    }
    return persist(
        changes
            ? List.of(
                new DrainedChanged(order.node(), nodes.diskOf(order.node(), configuration), drain))
            : List.of(),
        now -> {
          VolumeStatus status = new StatusRules(check.known(now), nodes).status(problem(now));
          host.send(order.from(), AdminClient.NAME, new Described(order.call(), status));
        });
  }

  private Optional<String> problem(Configuration stored) {
    return check
        .conflict(List.of())
        .or(check::strangers)
        .or(new LossRules(check.known(stored), nodes)::problem)
        .or(() -> check.catchingUp(stored));
  }

  private Effect<Event, Configuration> onRecalled(Configuration configuration, Recalled answer) {
    check.onRecalled(configuration, answer);
    return Effect().none();
  }

  private Effect<Event, Configuration> onInspected(Inspected answer) {
    loss.onInspected(answer);
    return Effect().none();
  }

  private Effect<Event, Configuration> onAcceptLoss(Configuration configuration, AcceptLoss order) {
    LossAcceptance.Decision decision =
        loss.decide(check.known(configuration), check.conflict(order.lost()), order);
    return persist(
        decision.events(), now -> host.send(order.from(), AdminClient.NAME, decision.answer()));
  }

  private Effect<Event, Configuration> persist(List<Event> events, Consumer<Configuration> then) {
    if (events.isEmpty()) {
      return Effect().none().thenRun(then::accept);
    }
    return Effect()
        .persist(events)
        .thenRun(
            (Configuration now) -> {
              events.forEach(this::onPersisted);
              nodes.alive().forEach(node -> tell(node.node(), now));
              then.accept(now);
            });
  }

  private void tell(String node, Configuration configuration) {
    host.send(node, Agent.NAME, new Configured(host.node, configuration));
  }

  private void onPersisted(Event event) {
    if (event instanceof WriterAppointed appointed) {
      LOG.info("Appointing {} as the writer", appointed.node());
    } else if (event instanceof Replaced replaced) {
      check.onReplaced();
      LOG.warn("Aurora goes on from what its segments have, in {}", replaced.by().epoch());
    } else {
      LOG.debug("{}", event);
    }
  }
}
