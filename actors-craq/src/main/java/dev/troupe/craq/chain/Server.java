package dev.troupe.craq.chain;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Configuration;
import dev.troupe.craq.protocol.CraqMessage.Denied;
import dev.troupe.craq.protocol.CraqMessage.Grant;
import dev.troupe.craq.protocol.CraqMessage.Heartbeat;
import dev.troupe.craq.protocol.CraqMessage.Recalled;
import dev.troupe.craq.protocol.CraqMessage.Reconfigured;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.CraqMessage.ToServer;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.protocol.RouterInput;
import dev.troupe.craq.protocol.ServerInput;
import dev.troupe.craq.store.Rows;
import dev.troupe.craq.store.Store;
import dev.troupe.craq.store.Store.Durability;
import dev.troupe.craq.store.Store.Row;
import dev.troupe.kryo.KryoCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One node's part in all chains. It renews the node's lease, passes the configuration on, and is
 * the parent of the members and of their journal. If one of them fails, all start again from disk.
 */
public final class Server extends AbstractBehavior<ServerInput> {
  public static final String NAME = "craq-server";

  enum Signal implements ServerInput {
    TICK,
    /** A member has a report that the manager may wait for. */
    NEWS,
    SEND_NEWS,
    /** A member has written its state into the store. */
    SAVED
  }

  record Recovered(Store store, Journal.Identity identity, Map<Integer, ChainLog> logs)
      implements ServerInput {}

  /** The journal would like to delete its events up to this one. */
  record Checkpoint(long sequenceNr) implements ServerInput {}

  private record Flushed(long incarnation, Throwable failure) implements ServerInput {}

  private final TimerScheduler<ServerInput> timers;
  private final Host host;
  private final ActorRef<RouterInput> router;
  private final org.apache.pekko.actor.ActorRef journal;
  private final Recovered disk;
  private final long incarnation;
  private final Executor blocking;
  private final Reclaimer reclaimer;
  private final List<ActorRef<MemberInput>> members = new ArrayList<>();
  private Journal.Identity identity;

  /** Null until the first grant. */
  private Lease lease;

  private long ticks;
  private boolean hasNews;
  private long checkpoint;
  private int unsaved;

  private Server(
      ActorContext<ServerInput> context,
      TimerScheduler<ServerInput> timers,
      Host host,
      ActorRef<RouterInput> router,
      org.apache.pekko.actor.ActorRef journal,
      Recovered disk) {
    super(context);
    this.timers = timers;
    this.host = host;
    this.router = router;
    this.journal = journal;
    this.disk = disk;
    this.identity = disk.identity();
    this.incarnation = host.random().nextLong();
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    this.reclaimer = new Reclaimer(host, disk.store(), blocking);
    host.network().register(NAME, ToServer.class, context.getSelf());
    heartbeat(false);
  }

  public static Behavior<ServerInput> create(
      Host host, Supplier<Store> open, ActorRef<RouterInput> router) {
    Behavior<ServerInput> recovering =
        Behaviors.withTimers(
            timers -> Behaviors.setup(context -> recovering(context, timers, host, open, router)));
    return Behaviors.supervise(recovering)
        .onFailure(
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0)
                .withStashCapacity(0));
  }

  private static Behavior<ServerInput> recovering(
      ActorContext<ServerInput> context,
      TimerScheduler<ServerInput> timers,
      Host host,
      Supplier<Store> open,
      ActorRef<RouterInput> router) {
    host.meters().pendingBytes.set(0);
    host.outbox().onSyncEnded(); // that of an earlier incarnation

    var journal = Adapter.actorOf(context, Journal.props(host, open, context.getSelf()), "journal");
    Adapter.watch(context, journal);
    return Behaviors.receive(ServerInput.class)
        .onMessage(
            Recovered.class,
            disk -> {
              timers.startSingleTimer(Signal.TICK, host.settings().tick());
              return new Server(context, timers, host, router, journal, disk);
            })
        .onAnyMessage(ofEarlierIncarnation -> Behaviors.same())
        .build();
  }

  @Override
  public Receive<ServerInput> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessage(Grant.class, this::onGrant)
        .onMessage(Denied.class, this::onDenied)
        .onMessage(Reconfigured.class, this::onReconfigured)
        .onMessageEquals(Signal.NEWS, this::onNews)
        .onMessageEquals(Signal.SEND_NEWS, () -> heartbeat(true))
        .onMessage(Checkpoint.class, this::onCheckpoint)
        .onMessageEquals(Signal.SAVED, this::onSaved)
        .onMessage(Flushed.class, flushed -> flushed.incarnation() == incarnation, this::onFlushed)
        .onSignal(PreRestart.class, signal -> end())
        .onSignal(PostStop.class, signal -> end())
        .build();
  }

  /** Every second tick is a heartbeat. The one between is left out while no member has work. */
  private Behavior<ServerInput> onTick() {
    host.outbox().onTick();
    boolean busy = tickMembers() || !isLeased();
    boolean beats = ticks % 2 == 0;
    int step = beats && !busy ? 2 : 1;
    ticks += step;
    timers.startSingleTimer(Signal.TICK, host.settings().tick().multipliedBy(step));
    return beats || !isLeased() ? heartbeat(false) : this;
  }

  /** True if any has work. Idle members take turns at a tick, which shows a blocked thread. */
  private boolean tickMembers() {
    long now = host.now();
    boolean leased = isLeased();
    boolean busy = false;
    for (int chain = 0; chain < members.size(); chain++) {
      Alarm alarm = lease.replicas().get(chain).alarm;
      boolean due = !leased || alarm.isDue(now);
      busy |= due;
      if ((due || chain == ticks / 2 % members.size()) && alarm.ring(now)) {
        members.get(chain).tell(Member.Signal.TICK);
      }
    }
    return busy;
  }

  private Behavior<ServerInput> onNews() {
    if (!hasNews) {
      hasNews = true;
      getContext().getSelf().tell(Signal.SEND_NEWS);
    }
    return this;
  }

  private boolean isLeased() {
    return lease != null && lease.isValid(host.now());
  }

  /** Such a node lets its lease end, because no member would tell the manager of a stuck head. */
  private boolean hasStuckMember() {
    long oldest = host.now() - host.settings().maxStall().toNanos();
    return lease != null
        && lease.replicas().stream().anyMatch(one -> one.alarm.hasRungSince(oldest));
  }

  /** A cache goes on at its cap while a compaction will bring it below. */
  private boolean evictionMakesSpace() {
    CraqSettings settings = host.settings();
    long live = lease == null ? 0 : lease.footprints().getSum();
    return settings.evicts()
        && disk.store().hasSpaceOnDisk()
        && live - settings.maxPendingBytes() <= settings.evictAtBytes();
  }

  private Behavior<ServerInput> heartbeat(boolean urgent) {
    hasNews &= !urgent;
    if (hasStuckMember()) {
      return this;
    }
    boolean isShort = !disk.store().hasSpace();
    reclaimer.onHeartbeat(isShort);
    boolean full = isShort && !evictionMakesSpace();
    host.sendToManager(
        new Heartbeat(
            host.node(),
            identity.storage(),
            identity.cluster(),
            incarnation,
            host.now(),
            lease == null ? -1 : lease.configuration().version(),
            isLeased(),
            host.settings().holdChains(),
            full,
            urgent,
            lease == null ? List.of() : lease.replicas().stream().map(one -> one.report).toList(),
            identity.version(),
            identity.configuration().map(Configuration::fingerprint).orElse(0)));
    return this;
  }

  /** The lease counts from before the manager has heard of it, so it ends here first. */
  private Behavior<ServerInput> onGrant(Grant grant) {
    if (grant.incarnation() == incarnation) {
      host.denial().set(Optional.empty());
      boolean regained = !isLeased();
      long until = grant.sentAt() + grant.nanos();
      hold(
          grant.configuration(),
          lease != null && lease.until() - until > 0 ? lease.until() : until,
          grant.full());
      if (regained && isLeased()) {
        tellMembers(Member.Signal.LOOK);
        router.tell(RouterInput.Signal.LEASED);
        heartbeat(false);
      }
    }
    return this;
  }

  private Behavior<ServerInput> onDenied(Denied denied) {
    host.denial().set(Optional.of(denied.why()));
    if (denied.recalls()) {
      identity.configuration().ifPresent(it -> host.sendToManager(new Recalled(host.node(), it)));
    }
    return this;
  }

  /** Before a grant to this incarnation it could be older than what the store has seen. */
  private Behavior<ServerInput> onReconfigured(Reconfigured told) {
    if (lease != null) {
      hold(Optional.of(told.configuration()), lease.until(), lease.full());
    }
    return this;
  }

  private void hold(Optional<Configuration> offered, long until, List<String> full) {
    Optional<Configuration> newer =
        offered.filter(it -> lease == null || it.version() > lease.configuration().version());
    Configuration configuration = newer.orElseGet(() -> lease.configuration());
    boolean first = members.isEmpty() && !configuration.chains().isEmpty();
    List<Replica> before = lease == null ? List.of() : lease.replicas();
    lease = new Lease(configuration, until, full, first ? replicas(configuration) : before);
    host.lease().set(lease);
    if (first) {
      lease.replicas().forEach(this::spawn);
    }
    if (identity.cluster() != 0
        && (configuration.version() > identity.version() || identity.configuration().isEmpty())) {
      identity = identityIn(configuration);
      tellJournal(identity); // a wait for the disk here would hold up the heartbeats
    }
    if (newer.isPresent()) {
      tellMembers(Member.Signal.LOOK);
      router.tell(new RouterInput.Configure(configuration.chains()));
    }
  }

  private Journal.Identity identityIn(Configuration configuration) {
    return new Journal.Identity(
        identity.storage(),
        configuration.cluster(),
        configuration.version(),
        Optional.of(configuration));
  }

  private List<Replica> replicas(Configuration configuration) {
    KryoCodec codec = KryoCodec.of(getContext().getSystem());
    Store store = disk.store();

    List<Replica> all = new ArrayList<>();
    for (int chain = 0; chain < configuration.chains().size(); chain++) {
      ChainLog log =
          disk.logs().containsKey(chain)
              ? disk.logs().get(chain)
              : new ChainLog(chain, store, codec, host.meters().pendingBytes);
      all.add(
          new Replica(
              chain, host, identity.storage(), log, this::tellJournal, getContext().getSelf()));
    }
    if (identity.cluster() == 0) {
      all.forEach(replica -> found(replica, configuration.chains().get(replica.chain)));
      identity = identityIn(configuration);
      store.write(List.of(new Row(Rows.IDENTITY, codec.toBytes(identity))), Durability.SYNCED);
    }
    return List.copyOf(all);
  }

  /**
   * A new store's chains share the sync of its identity, or the first call would wait for one each.
   */
  private void found(Replica replica, Chain chain) {
    if (chain.members().contains(new Chain.Copy(host.node(), replica.storage, chain.founded()))) {
      replica.log.found(chain.founded(), Durability.LOGGED);
    }
  }

  private void spawn(Replica replica) {
    ActorRef<MemberInput> member =
        getContext()
            .spawn(
                Member.create(replica),
                replica.name,
                DispatcherSelector.fromConfig(CraqSettings.DISPATCHER));
    getContext().watch(member);
    host.network().register(replica.name, ToMember.class, member);
    members.add(member);
  }

  /** The members have been told of all those events, so what they save now includes them. */
  private Behavior<ServerInput> onCheckpoint(Checkpoint asked) {
    checkpoint = asked.sequenceNr();
    unsaved = members.size();
    tellMembers(Member.Signal.SAVE);
    return this;
  }

  private Behavior<ServerInput> onSaved() {
    if (--unsaved == 0) {
      getContext()
          .pipeToSelf(
              CompletableFuture.runAsync(disk.store()::flush, blocking),
              (none, failure) -> new Flushed(incarnation, failure));
    }
    return this;
  }

  private Behavior<ServerInput> onFlushed(Flushed flushed) {
    if (flushed.failure() != null) {
      throw new IllegalStateException("the store could not be flushed", flushed.failure());
    }
    tellJournal(new Journal.Checkpointed(checkpoint));
    return this;
  }

  private void tellMembers(Member.Signal signal) {
    members.forEach(member -> member.tell(signal));
  }

  private void tellJournal(Object message) {
    journal.tell(message, org.apache.pekko.actor.ActorRef.noSender());
  }

  private Behavior<ServerInput> end() {
    // The supervisor would stop more than four in an order that no seed decides.
    getContext().getChildren().forEach(getContext()::stop);
    host.lease().set(null);
    host.network().unregister(NAME);
    members.forEach(member -> host.network().unregister(member.path().name()));
    return this;
  }
}
