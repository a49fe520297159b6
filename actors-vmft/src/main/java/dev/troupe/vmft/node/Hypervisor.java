package dev.troupe.vmft.node;

import dev.troupe.vmft.GuestLog;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.copy.Checkpoints;
import dev.troupe.vmft.copy.Checkpoints.Checkpoint;
import dev.troupe.vmft.copy.Console;
import dev.troupe.vmft.copy.Copy;
import dev.troupe.vmft.gateway.Gateway;
import dev.troupe.vmft.gateway.Ports;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Host;
import dev.troupe.vmft.protocol.HypervisorInput;
import dev.troupe.vmft.protocol.HypervisorInput.Listening;
import dev.troupe.vmft.protocol.LibraryInput;
import dev.troupe.vmft.protocol.VmMessage.Heartbeat;
import dev.troupe.vmft.protocol.VmMessage.Logged;
import dev.troupe.vmft.protocol.VmMessage.Order;
import dev.troupe.vmft.protocol.VmMessage.ReadLog;
import dev.troupe.vmft.protocol.VmMessage.Records;
import dev.troupe.vmft.protocol.VmMessage.Report;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import dev.troupe.vmft.protocol.VmMessage.ToHypervisor;
import dev.troupe.vmft.storage.Library;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * One on each node. It starts the copies and gateways that the arbiter's records call for, hands
 * each new record on to them, and reports on them in its heartbeats.
 */
public final class Hypervisor extends AbstractBehavior<HypervisorInput> {
  public static final String NAME = "vm-hypervisor";

  /** The node stops in order; completes when its copies have written their checkpoints. */
  record Leave(CompletableFuture<Void> left) implements HypervisorInput {}

  private record CopyEnded(long guest) implements HypervisorInput {}

  private enum Signal implements HypervisorInput {
    TICK
  }

  /** What the node has of one guest. */
  private static final class Slot {
    final ActorRef<GatewayInput> gateway;
    Guest guest;
    Optional<Endpoint> endpoint = Optional.empty();
    Optional<ActorRef<CopyInput>> copy = Optional.empty();
    Optional<Report> report = Optional.empty();
    Optional<Console> console = Optional.empty();

    /** The epoch of the last copy that was created here. None is created twice. */
    long lastCreated;

    Slot(ActorRef<GatewayInput> gateway) {
      this.gateway = gateway;
    }
  }

  private final Host host;
  private final Ports ports;
  private final Copy.Means means;
  private final Runnable onRecords;
  private final SortedMap<Long, Slot> slots = new TreeMap<>();
  private Optional<CompletableFuture<Void>> leaving = Optional.empty();
  private long version = -1;
  private long ticks;

  private Hypervisor(
      ActorContext<HypervisorInput> context, Copy.Means means, Ports ports, Runnable onRecords) {
    super(context);
    this.host = means.host();
    this.means = means;
    this.ports = ports;
    this.onRecords = onRecords;
    host.network().register(NAME, ToHypervisor.class, context.getSelf());
  }

  static Behavior<HypervisorInput> create(
      Host host,
      Ports ports,
      Checkpoints checkpoints,
      ActorRef<LibraryInput> library,
      Runnable onRecords) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Signal.TICK, host.settings().tick());
          return Behaviors.setup(
              context -> {
                Copy.Means means = new Copy.Means(host, checkpoints, library, context.getSelf());
                return new Hypervisor(context, means, ports, onRecords);
              });
        });
  }

  @Override
  public Receive<HypervisorInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(Report.class, this::onReport)
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessage(Records.class, this::onRecords)
        .onMessage(CopyEnded.class, this::onCopyEnded)
        .onMessage(Listening.class, this::onListening)
        .onMessage(ReadLog.class, this::onReadLog)
        .onMessage(Leave.class, this::onLeave)
        .build();
  }

  /** Records that were meant for an earlier incarnation may be older than the checkpoints. */
  private Behavior<HypervisorInput> onRecords(Records records) {
    if (records.incarnation() != host.incarnation() || records.version() <= version || isSilent()) {
      return this;
    }
    version = records.version();
    Set<Long> ids = records.guests().stream().map(Guest::id).collect(Collectors.toSet());
    for (long id : List.copyOf(slots.keySet())) {
      if (!ids.contains(id)) {
        Slot removed = slots.remove(id);
        getContext().unwatch(removed.gateway);
        getContext().stop(removed.gateway);
        removed.copy.ifPresent(getContext()::stop);
      }
    }
    means.library().tell(new Library.Needed(records.guests()));
    records.guests().forEach(this::follow);
    onRecords.run();
    sendHeartbeat();
    return this;
  }

  private void follow(Guest guest) {
    Slot slot = slots.computeIfAbsent(guest.id(), id -> new Slot(spawnGateway(guest)));
    if (!guest.equals(slot.guest)) {
      slot.guest = guest;
      slot.endpoint = slot.endpoint.filter(open -> guest.is(Phase.RUNNING));
      slot.gateway.tell(new Gateway.Decided(guest));
      slot.copy.ifPresent(copy -> copy.tell(new Copy.Decided(guest)));
      startCopyIfDue(slot);
    }
  }

  /** Its failure ends this actor too, which the node notices. */
  private ActorRef<GatewayInput> spawnGateway(Guest guest) {
    ActorRef<GatewayInput> gateway =
        getContext()
            .spawn(
                Gateway.create(host, ports, getContext().getSelf(), guest),
                Gateway.name(guest.id()));
    getContext().watch(gateway);
    return gateway;
  }

  private void startCopyIfDue(Slot slot) {
    Guest guest = slot.guest;
    Optional<CopyId> named =
        guest.copies().stream().filter(copy -> copy.node().equals(host.node())).findFirst();
    if (slot.copy.isPresent() || leaving.isPresent()) {
      return;
    }
    slot.report = Optional.empty();
    if (named.isEmpty()) {
      return;
    }
    CopyId id = named.get();
    boolean isNew = id.incarnation() == host.incarnation() && id.since() > slot.lastCreated;
    boolean isSuspended = means.checkpoints().suspended(guest.id(), id).isPresent();
    slot.lastCreated = Math.max(slot.lastCreated, id.since());
    Stage stage = isSuspended ? Stage.SUSPENDED : Stage.GONE;
    if (guest.is(Phase.RUNNING) && (isNew || isSuspended)) {
      Console console = new Console();
      ActorRef<CopyInput> copy =
          getContext().spawn(Copy.create(means, guest, id, console), Host.nameOfCopy(guest.id()));
      getContext().watchWith(copy, new CopyEnded(guest.id()));
      slot.copy = Optional.of(copy);
      slot.console = Optional.of(console);
      stage = Stage.STARTING;
    }
    slot.report =
        Optional.of(
            new Report(
                guest.id(),
                id,
                id.since(),
                stage,
                "",
                Figures.NONE,
                Optional.empty(),
                Optional.empty()));
  }

  private Behavior<HypervisorInput> onCopyEnded(CopyEnded ended) {
    Slot slot = slots.get(ended.guest());
    if (slot != null) {
      slot.copy = Optional.empty();
      startCopyIfDue(slot);
      sendHeartbeat();
    }
    return leaveIfDone();
  }

  private Behavior<HypervisorInput> onReport(Report report) {
    Slot slot = slots.get(report.guest());
    if (slot != null) {
      boolean isNews = slot.report.filter(old -> old.stage() == report.stage()).isEmpty();
      slot.report = Optional.of(report);
      if (isNews) {
        sendHeartbeat();
      }
    }
    return this;
  }

  private Behavior<HypervisorInput> onListening(Listening listening) {
    Slot slot = slots.get(listening.guest());
    if (slot != null && slot.guest.is(Phase.RUNNING)) {
      slot.endpoint = Optional.of(listening.endpoint());
      sendHeartbeat();
    }
    return this;
  }

  private Behavior<HypervisorInput> onTick() {
    if (++ticks % 2 == 0) {
      sendHeartbeat();
    }
    if (ticks % 10 == 0 && version >= 0) {
      Set<Long> ids = Set.copyOf(slots.keySet());
      List<Checkpoint> unused = means.checkpoints().matching(one -> !ids.contains(one.guest()));
      if (!unused.isEmpty()) {
        host.executor().execute(() -> means.checkpoints().delete(unused));
      }
    }
    return this;
  }

  /** A copy whose disk refuses its checkpoint may end once it hears that the other goes on. */
  private boolean isSilent() {
    return leaving.isPresent() && means.checkpoints().unwritten().isEmpty();
  }

  private void sendHeartbeat() {
    if (isSilent()) {
      return;
    }
    List<Report> reports = new ArrayList<>();
    SortedMap<Long, Endpoint> gateways = new TreeMap<>();
    SortedMap<Long, Long> checkpoints = new TreeMap<>();
    SortedMap<Long, Instant> times = new TreeMap<>();
    slots.forEach(
        (id, slot) -> {
          slot.report.ifPresent(reports::add);
          slot.endpoint.ifPresent(endpoint -> gateways.put(id, endpoint));
          Optional<Checkpoint> newest = means.checkpoints().newest(slot.guest);
          newest.ifPresent(it -> checkpoints.put(id, it.epoch()));
          newest.flatMap(means.checkpoints()::timeOf).ifPresent(time -> times.put(id, time));
        });
    host.sendToArbiter(
        new Heartbeat(
            host.node(),
            host.incarnation(),
            version,
            host.settings().portOffset(),
            reports,
            gateways,
            checkpoints,
            times));
  }

  private Behavior<HypervisorInput> onReadLog(ReadLog read) {
    Order order = read.order();
    GuestLog log =
        Optional.ofNullable(slots.get(read.guest()))
            .flatMap(slot -> slot.console)
            .map(console -> console.read(order.from()))
            .orElse(new GuestLog("", 0, 0));
    host.send(order.caller(), Client.NAME, new Logged(order.id(), log));
    return this;
  }

  private Behavior<HypervisorInput> onLeave(Leave leave) {
    leaving = Optional.of(leave.left());
    slots.values().forEach(slot -> slot.copy.ifPresent(copy -> copy.tell(Copy.Signal.LEAVE)));
    return leaveIfDone();
  }

  private Behavior<HypervisorInput> leaveIfDone() {
    if (slots.values().stream().allMatch(slot -> slot.copy.isEmpty())) {
      leaving.ifPresent(left -> left.complete(null));
    }
    return this;
  }
}
