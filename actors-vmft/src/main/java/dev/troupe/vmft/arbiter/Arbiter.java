package dev.troupe.vmft.arbiter;

import dev.troupe.net.GuardedMaster;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.arbiter.Table.Changed;
import dev.troupe.vmft.arbiter.Table.Event;
import dev.troupe.vmft.arbiter.Table.Removed;
import dev.troupe.vmft.node.Client;
import dev.troupe.vmft.node.Hypervisor;
import dev.troupe.vmft.protocol.ArbiterInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.VmMessage.Claim;
import dev.troupe.vmft.protocol.VmMessage.Described;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Order;
import dev.troupe.vmft.protocol.VmMessage.Petition;
import dev.troupe.vmft.protocol.VmMessage.ReadLog;
import dev.troupe.vmft.protocol.VmMessage.Records;
import dev.troupe.vmft.protocol.VmMessage.Refused;
import dev.troupe.vmft.protocol.VmMessage.ToArbiter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the cluster's masters. Its journal stands in for the paper's shared disk, on which the
 * test-and-set is done (§2.3), and it chooses the nodes of new copies (§3.1). No input or output
 * passes it, so guests serve while it is away.
 */
public final class Arbiter extends GuardedMaster<ArbiterInput, Event, Table> {
  private static final Logger LOG = LoggerFactory.getLogger(Arbiter.class);
  private static final int SNAPSHOT_EVENTS = 100;

  private enum Signal implements ArbiterInput {
    TICK
  }

  private final ActorContext<ArbiterInput> context;
  private final TimerScheduler<ArbiterInput> timers;
  private final Host host;
  private final Nodes nodes;

  private Arbiter(
      ActorContext<ArbiterInput> context,
      TimerScheduler<ArbiterInput> timers,
      Host host,
      Predicate<String> isSuspected) {
    super(context, ArbiterInput.class, Host.ARBITER, Duration.ofMillis(100), Duration.ofSeconds(1));
    this.context = context;
    this.timers = timers;
    this.host = host;
    this.nodes = new Nodes(host.settings(), isSuspected);
  }

  /** The cluster's failure detector only steers new copies away from a node. */
  public static Behavior<ArbiterInput> create(Host host, Predicate<String> isSuspected) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new Arbiter(context, timers, host, isSuspected).guarded()));
  }

  @Override
  public Table emptyState() {
    return Table.EMPTY;
  }

  @Override
  public EventHandler<Table, Event> eventHandler() {
    return Table::after;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVENTS, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<Table> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            table -> {
              host.network().register(Host.ARBITER, ToArbiter.class, context.getSelf());
              timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
            })
        .build();
  }

  @Override
  public CommandHandler<ArbiterInput, Event, Table> commandHandler() {
    return releasing(this::onInput);
  }

  private Effect<Event, Table> onInput(Table table, ArbiterInput input) {
    ArbiterRules rules = new ArbiterRules(host.settings(), table, nodes);
    if (input instanceof Petition petition) {
      return change(table, rules.onPetition(petition), isFailure(petition));
    }
    if (input instanceof Order order) {
      return nodes.hasHeardAll() ? onOrder(rules, order) : Effect().none(); // it is repeated
    }
    if (input instanceof Heartbeat beat) {
      nodes.hear(beat);
      tellIfBehind(beat, table);
    } else {
      nodes.tick(table);
    }
    return change(
        table, table.guests().stream().flatMap(it -> rules.repair(it).stream()).findFirst(), true);
  }

  private static boolean isFailure(Petition petition) {
    return !(petition instanceof Claim claim) || claim.suspects();
  }

  private Effect<Event, Table> change(Table table, Optional<Guest> changed, boolean isFailure) {
    if (changed.isEmpty()) {
      return Effect().none();
    }
    Guest after = changed.get();
    Guest before = table.guest(after.id()).orElseThrow();
    if (isFailure && after.epoch() > before.epoch()) {
      before.copies().stream()
          .filter(copy -> !after.copies().contains(copy))
          .forEach(copy -> nodes.blame(after, copy.node()));
    }
    return persist(new Changed(after, Table.NO_ORDER));
  }

  private EffectBuilder<Event, Table> persist(Event event) {
    return Effect()
        .persist(event)
        .thenRun(
            (Table now) -> {
              log(event);
              nodes.up().forEach(node -> tellIfBehind(node, now));
            });
  }

  private static void log(Event event) {
    Guest guest = event.guest();
    if (event instanceof Removed) {
      LOG.info("Guest {} is removed", guest.name());
    } else if (guest.hasEnded()) {
      LOG.warn("Guest {} has ended: {}", guest.name(), guest.course().reason());
    } else {
      LOG.info(
          "Guest {} is {} in epoch {}, with copies on {} {}",
          guest.name(),
          guest.is(Phase.RUNNING) ? "running" : "stopped",
          guest.epoch(),
          guest.copies().stream().map(CopyId::node).toList(),
          guest.hasServed() ? "" : guest.course().reason());
    }
  }

  private void tellIfBehind(Heartbeat node, Table table) {
    if (node.version() < table.version()) {
      host.send(
          node.node(),
          Hypervisor.NAME,
          new Records(node.incarnation(), table.version(), table.guests()));
    }
  }

  private Effect<Event, Table> onOrder(ArbiterRules rules, Order order) {
    Table table = rules.table();
    if (order.kind() == Order.Kind.LIST) {
      return answer(order, table.guests());
    }
    if (table.orders().contains(order.id())) {
      return answer(order, table.named(order.name()).stream().toList());
    }
    Guest guest;
    try {
      guest = rules.onOrder(order);
    } catch (VmException e) {
      host.send(order.caller(), Client.NAME, new Refused(order.id(), e.reason(), e.getMessage()));
      return Effect().none();
    }
    if (order.kind() == Order.Kind.LOGS) {
      host.send(guest.pair().primary().node(), Hypervisor.NAME, new ReadLog(guest.id(), order));
      return Effect().none();
    }
    if (order.kind() == Order.Kind.STATUS) {
      return answer(order, List.of(guest));
    }
    boolean removes = order.kind() == Order.Kind.REMOVE;
    return persist(removes ? new Removed(guest, order.id()) : new Changed(guest, order.id()))
        .thenRun(() -> describe(order, List.of(guest)));
  }

  private Effect<Event, Table> answer(Order order, List<Guest> guests) {
    describe(order, guests);
    return Effect().none();
  }

  private void describe(Order order, List<Guest> guests) {
    List<GuestStatus> statuses = guests.stream().map(new StatusRules(nodes)::status).toList();
    host.send(order.caller(), Client.NAME, new Described(order.id(), statuses));
  }
}
