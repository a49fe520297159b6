package dev.troupe.craq.manager;

import dev.troupe.craq.CraqStatus;
import dev.troupe.craq.chain.Host;
import dev.troupe.craq.chain.Server;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.Configuration.Event;
import dev.troupe.craq.protocol.CraqMessage.Denied;
import dev.troupe.craq.protocol.CraqMessage.Described;
import dev.troupe.craq.protocol.CraqMessage.Grant;
import dev.troupe.craq.protocol.CraqMessage.Heartbeat;
import dev.troupe.craq.protocol.CraqMessage.Order;
import dev.troupe.craq.protocol.CraqMessage.Recalled;
import dev.troupe.craq.protocol.CraqMessage.Reconfigured;
import dev.troupe.craq.protocol.CraqMessage.ToManager;
import dev.troupe.craq.protocol.ManagerInput;
import dev.troupe.craq.router.Router;
import dev.troupe.net.GuardedMaster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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
 * The configuration manager (CR §3.1's master), one of the cluster's masters. It alone changes a
 * chain, and it grants the leases under which members read. Reads and writes never pass it.
 */
public final class Manager extends GuardedMaster<ManagerInput, Event, Configuration> {
  private static final Logger LOG = LoggerFactory.getLogger(Manager.class);
  private static final int SNAPSHOT_EVENTS = 200;

  private enum Signal implements ManagerInput {
    TICK
  }

  /** What this run may do beside granting leases. */
  private sealed interface Phase {
    List<Event> decide(Configuration configuration);
  }

  /** It does not know which leases an earlier run has granted, so it changes no chain. */
  private final class WaitingOutLeases implements Phase {
    @Override
    public List<Event> decide(Configuration configuration) {
      if (nodes.leasesEndedSince(startedAt) && !nodes.expectsMore(startedAt)) {
        phase = new Serving();
        check.stopWaiting();
      }
      return List.of();
    }
  }

  private final class Serving implements Phase {
    @Override
    public List<Event> decide(Configuration configuration) {
      ChainRules rules = new ChainRules(host.settings(), configuration, nodes);
      if (configuration.chains().isEmpty()) {
        List<Chain> founded =
            IntStream.range(0, host.settings().chains())
                .mapToObj(number -> rules.found(number, 1))
                .flatMap(Optional::stream)
                .toList();
        if (founded.isEmpty()
            || (founded.get(0).members().size() < host.settings().copies()
                && nodes.expectsFounders(expectedNodes.getAsInt(), startedAt))) {
          return List.of();
        }
        return List.of(
            new Configuration.Founded(host.random().nextLong(1, Long.MAX_VALUE), founded));
      }
      return changes(
          configuration,
          chain -> rules.next(chain, changedAt.getOrDefault(chain.number(), startedAt)));
    }
  }

  private final ActorContext<ManagerInput> context;
  private final TimerScheduler<ManagerInput> timers;
  private final Host host;
  private final Predicate<String> isSuspected;
  private final IntSupplier expectedNodes;
  private final Map<Integer, Long> changedAt = new HashMap<>();
  private JournalCheck check;
  private Phase phase;
  private Nodes nodes;
  private long startedAt;

  private Manager(
      ActorContext<ManagerInput> context,
      TimerScheduler<ManagerInput> timers,
      Host host,
      Predicate<String> isSuspected,
      IntSupplier expectedNodes) {
    super(context, ManagerInput.class, Host.MANAGER, Duration.ofMillis(200), Duration.ofSeconds(2));
    this.context = context;
    this.timers = timers;
    this.host = host;
    this.isSuspected = isSuspected;
    this.expectedNodes = expectedNodes;
  }

  /**
   * Creates the actor.
   *
   * @param isSuspected the hint of the cluster's failure detector, which only keeps a removed node
   *     out for longer
   * @param expectedNodes how many should ask for leases when the cluster is founded
   */
  public static Behavior<ManagerInput> create(
      Host host, Predicate<String> isSuspected, IntSupplier expectedNodes) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new Manager(context, timers, host, isSuspected, expectedNodes).guarded()));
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
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), this::onRecovered)
        .build();
  }

  private void onRecovered(Configuration configuration) {
    begin(configuration);
    host.network().register(Host.MANAGER, ToManager.class, context.getSelf());
    timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
  }

  private void wake() {
    if (!timers.isTimerActive(Signal.TICK)) {
      timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
    }
  }

  /**
   * No timer is needed then: each change takes a live member, whose heartbeats show the others'
   * silence.
   */
  private boolean isIdle(Configuration configuration) {
    return phase instanceof Serving
        && nodes.areCalm()
        && !configuration.chains().isEmpty()
        && configuration.chains().stream()
            .allMatch(new ChainRules(host.settings(), configuration, nodes)::isSettled);
  }

  private void begin(Configuration configuration) {
    startedAt = host.now();
    check = new JournalCheck();
    nodes = new Nodes(host.settings(), configuration, isSuspected, startedAt);
    phase = new WaitingOutLeases();
    changedAt.clear();
  }

  @Override
  public CommandHandler<ManagerInput, Event, Configuration> commandHandler() {
    return releasing(this::onInput);
  }

  private Effect<Event, Configuration> onInput(Configuration configuration, ManagerInput input) {
    nodes.at(host.now());
    if (input instanceof Heartbeat beat) {
      return onHeartbeat(configuration, beat);
    }
    if (input instanceof Order order) {
      return onOrder(configuration, order);
    }
    if (input instanceof Recalled answer) {
      check.onRecalled(configuration, answer);
      return Effect().none();
    }
    return onTick(configuration);
  }

  private Effect<Event, Configuration> onTick(Configuration configuration) {
    Optional<Event> takenOver = check.onTick(configuration);
    if (takenOver.isPresent()) {
      return Effect().persist(takenOver.get()).thenRun(this::begin);
    }
    if (check.isBehind()) {
      return Effect().none();
    }
    nodes.forgetOld();
    if (isIdle(configuration)) {
      timers.cancel(Signal.TICK);
    }
    return persist(phase.decide(configuration), now -> {});
  }

  private Effect<Event, Configuration> onHeartbeat(Configuration configuration, Heartbeat beat) {
    Optional<Denied> denied = check.onHeartbeat(configuration, beat);
    if (denied.isPresent()) {
      wake();
      host.send(beat.node(), Server.NAME, denied.get());
      return Effect().none();
    }
    if (!check.isCurrent()) {
      nodes.heard(beat);
      return Effect().none();
    }
    long lease = host.settings().lease().toNanos();
    if (lease > configuration.longestLeaseNanos()) {
      return persist(List.of(new Configuration.LeaseRaised(lease)), now -> {});
    }
    if (beat.cluster() == 0 && configuration.drained().contains(beat.node())) {
      return persist(
          List.of(configuration.withDrained(beat.node(), false)), now -> {}); // a new node
    }
    if (nodes.isNews(beat) || !nodes.areCalm()) {
      wake();
    }
    nodes.heard(beat);
    Optional<Configuration> news =
        Optional.of(configuration).filter(own -> own.version() != beat.version());
    host.send(
        beat.node(),
        Server.NAME,
        new Grant(beat.incarnation(), beat.sentAt(), lease, news, nodes.full()));
    return persist(beat.urgent() ? phase.decide(configuration) : List.of(), now -> {});
  }

  private Effect<Event, Configuration> onOrder(Configuration configuration, Order order) {
    if ((order.kind() != Order.Kind.STATUS && !check.isCurrent())
        || (order.kind() == Order.Kind.ABANDON && phase instanceof WaitingOutLeases)) {
      return Effect().none(); // the router asks again
    }
    List<Event> events =
        switch (order.kind()) {
          case STATUS -> List.of();
          case DRAIN -> List.of(configuration.withDrained(order.node(), true));
          case UNDRAIN -> List.of(configuration.withDrained(order.node(), false));
          case ABANDON ->
              changes(
                  configuration,
                  new ChainRules(host.settings(), configuration, nodes)::foundIfLost);
        };
    return persist(
        events,
        now -> {
          CraqStatus status = new StatusRules(host.settings(), now, nodes).status();
          host.reply(order.caller(), Router.MANAGER, new Described(status));
        });
  }

  private static List<Event> changes(Configuration before, Function<Chain, Optional<Chain>> next) {
    List<Chain> changed = before.chains().stream().map(next).flatMap(Optional::stream).toList();
    Map<String, Integer> removed = new TreeMap<>();
    for (Chain chain : changed) {
      before.chains().get(chain.number()).members().stream()
          .filter(member -> !chain.members().contains(member))
          .forEach(member -> removed.merge(member.node(), 1, Integer::sum));
    }
    removed.forEach((node, chains) -> LOG.info("Removing {} from {} chains", node, chains));
    return changed.isEmpty() ? List.of() : List.of(new Configuration.ChainsChanged(changed));
  }

  /** No lease is granted between a decision and its event, as commands wait meanwhile. */
  private Effect<Event, Configuration> persist(List<Event> events, Consumer<Configuration> then) {
    if (events.isEmpty()) {
      return Effect().none().thenRun(then::accept);
    }
    return Effect()
        .persist(events)
        .thenRun(
            (Configuration now) -> {
              wake();
              events.forEach(this::onPersisted);
              nodes.byName().values().stream()
                  .filter(nodes::isAlive)
                  .forEach(node -> host.send(node.name, Server.NAME, new Reconfigured(now)));
              then.accept(now);
            });
  }

  private void onPersisted(Event event) {
    if (event instanceof Configuration.ChainsChanged changed) {
      long now = host.now();
      changed.chains().forEach(chain -> changedAt.put(chain.number(), now));
      LOG.debug("Changed {}", changed.chains());
    }
  }
}
