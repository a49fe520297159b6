package dev.troupe.craq.chain;

import dev.troupe.craq.CraqStatus.State;
import dev.troupe.craq.chain.Journal.Appended;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Chain.Copy;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.protocol.Write;
import dev.troupe.craq.store.Store.Durability;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * One node's actor for one chain, in one state and one epoch. Its state follows from the manager's
 * configuration and the node's lease alone: no member acts on its own suspicion.
 */
abstract sealed class Member extends AbstractBehavior<MemberInput>
    permits Joining, Forwarding, Tail, Alone, WithoutLease, Removed {

  private static final int MAX_EARLY_BYTES = 1 << 20;

  enum Signal implements MemberInput {
    /** The configuration or the lease has changed. */
    LOOK,
    TICK,
    /** For a checkpoint. */
    SAVE
  }

  /** The journal has the writes of this copy up to a number. */
  record Durable(long since, long truncations, long number) implements MemberInput {}

  private record Flushed(Throwable failure) implements MemberInput {}

  /** What a state is made of. The copy is null for one that is not in the chain. */
  record Place(
      ActorContext<MemberInput> context, Replica replica, Chain chain, Copy copy, State state) {}

  final Replica replica;
  final Host host;
  final ChainLog log;
  final Chain chain;
  final Copy copy;
  private final State state;

  Member(Place place) {
    super(place.context());
    replica = place.replica();
    host = replica.host;
    log = replica.log;
    chain = place.chain();
    copy = place.copy();
    state = place.state();
  }

  static Behavior<MemberInput> create(Replica replica) {
    return Behaviors.setup(
        context -> {
          Lease lease = replica.host.lease().get();
          return lease == null ? Behaviors.stopped() : enter(place(context, replica, lease));
        });
  }

  private static Place place(ActorContext<MemberInput> context, Replica replica, Lease lease) {
    Chain chain = lease.chain(replica.chain);
    Copy own = null;
    for (Copy copy : chain.membersAndJoiner()) {
      own = copy.isOn(replica.host.node(), replica.storage) ? copy : own;
    }
    return new Place(context, replica, chain, own, state(replica, lease, chain, own));
  }

  private static State state(Replica replica, Lease lease, Chain chain, Copy own) {
    if (own == null) {
      return State.REMOVED;
    }
    if (chain.joiner().equals(Optional.of(own))) {
      return State.JOINING;
    }
    if (replica.log.since() != own.since() && own.since() != chain.founded()) {
      return State.REMOVED; // the manager counts on a copy that is not here, and will hear that
    }
    if (chain.leaving().equals(Optional.of(own)) || !lease.isValid(replica.host.now())) {
      return State.WITHOUT_LEASE;
    }
    if (own.equals(chain.head())) {
      return own.equals(chain.tail()) ? State.ALONE : State.HEAD;
    }
    return own.equals(chain.tail()) ? State.TAIL : State.MIDDLE;
  }

  private static Member enter(Place place) {
    Replica replica = place.replica();
    Chain chain = place.chain();
    Copy own = place.copy();
    replica.reader = null;
    if (own != null && own.since() == chain.founded() && replica.log.since() != own.since()) {
      replica.log.found(own.since(), Durability.SYNCED);
    }
    if (chain.joiner().isEmpty() || !chain.tail().equals(own)) {
      replica.backlog.clear();
    }
    if (place.state() != State.HEAD && place.state() != State.MIDDLE) {
      replica.stall.forget();
    }
    Member member =
        switch (place.state()) {
          case JOINING -> new Joining(place);
          case HEAD -> new Head(place);
          case MIDDLE -> new Middle(place);
          case TAIL -> new Tail(place);
          case ALONE -> new Alone(place);
          case WITHOUT_LEASE -> new WithoutLease(place);
          case REMOVED -> new Removed(place);
        };
    replica.alarm.onWork();
    member.onEntry();
    member.report();
    replica.early.forEach(place.context().getSelf()::tell);
    replica.early.clear();
    replica.earlyBytes = 0;
    return member;
  }

  /** Adds the messages that this state acts on; it ignores all others. */
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return builder;
  }

  void onEntry() {}

  /** The log has more writes, or more of them are durable or confirmed. */
  void onProgress() {}

  void onTick() {}

  /** How long it needs no tick unless a message comes, in nanoseconds. */
  long idleNanos() {
    return 0;
  }

  Sign sign() {
    return Sign.NONE;
  }

  @Override
  public final Receive<MemberInput> createReceive() {
    return receives(
            newReceiveBuilder()
                .onMessage(Durable.class, this::durable)
                .onMessage(ToMember.class, told -> told.epoch() != chain.epoch(), this::otherEpoch))
        .onMessageEquals(Signal.LOOK, this::next)
        .onMessageEquals(Signal.TICK, this::tick)
        .onMessageEquals(Signal.SAVE, this::save)
        .onMessage(Flushed.class, this::flushed)
        .onAnyMessage(other -> this)
        .build();
  }

  /** For a handler that stays in this state. */
  final <M> org.apache.pekko.japi.function.Function<M, Behavior<MemberInput>> stay(
      Consumer<M> handler) {
    return message -> {
      replica.alarm.onWork();
      handler.accept(message);
      return this;
    };
  }

  private Member next() {
    Lease lease = host.lease().get();
    if (lease == null) {
      return this; // the server is about to start again
    }
    Place place = place(getContext(), replica, lease);
    return place.state() == state && place.chain().epoch() == chain.epoch() ? this : enter(place);
  }

  private Behavior<MemberInput> otherEpoch(ToMember message) {
    if (message.epoch() > chain.epoch() && replica.earlyBytes < MAX_EARLY_BYTES) {
      replica.early.add(message);
      replica.earlyBytes += message.size();
    }
    return this;
  }

  private Behavior<MemberInput> durable(Durable durable) {
    if (durable.since() == log.since() && durable.truncations() == log.truncations()) {
      replica.alarm.onWork();
      log.onDurable(durable.number());
      advance();
    }
    return this;
  }

  final void advance() {
    onProgress();
    if (chain.paused()) {
      report();
    }
  }

  private Behavior<MemberInput> tick() {
    Member next = next();
    next.onTick();
    next.report();
    replica.alarm.onTicked(host.now(), log.last() > log.committed() ? 0 : next.idleNanos());
    return next;
  }

  private Behavior<MemberInput> save() {
    log.save(Durability.UNLOGGED);
    replica.server.tell(Server.Signal.SAVED);
    return this;
  }

  /**
   * Gives the copy up and keeps its items. The journal no longer covers them, so a later copy may
   * count on them only after a flush.
   */
  final void release() {
    if (log.since() != 0) {
      replica.flushes++;
      var blocking = getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking());
      getContext().pipeToSelf(log.flush(blocking), (none, failure) -> new Flushed(failure));
    }
    log.release();
  }

  private Behavior<MemberInput> flushed(Flushed flushed) {
    if (flushed.failure() != null) {
      throw new IllegalStateException("the store could not be flushed", flushed.failure());
    }
    replica.flushes--;
    return this;
  }

  /** Leaves the report for the next heartbeat, and asks for one if the manager may wait for it. */
  final void report() {
    Report old = replica.report;
    // A log with writes that the head may have lost must not pass for equal in a pause.
    long durable = log.confirmed() == log.last() ? log.durable() : -1;
    Report now =
        new Report(
            chain.epoch(), state, sign(), log.last(), durable, log.committed(), log.totals());
    replica.report = now;

    if (old.epoch() != now.epoch()
        || old.state() != now.state()
        || old.sign() != now.sign()
        || (chain.paused() && old.durable() != now.durable())) {
      replica.server.tell(Server.Signal.NEWS);
    }
  }

  /** Takes writes into the log, and hands them to the journal. */
  final void append(List<Write> writes) {
    writes.forEach(log::append);
    Appended event =
        new Appended(
            chain.number(), log.since(), epoch(), log.committed(), writes, log.truncations());
    replica.journal.accept(new Journal.Append(event, getContext().getSelf()));
  }

  final void beginReading(boolean isTail) {
    replica.reader = new Replica.Reader(epoch(), isTail);
  }

  /** Answers with the committed version; without a lease the router asks another member. */
  final void answer(Read read) {
    Answer answer = replica.read(read.key(), epoch());
    if (answer != null) {
      reply(read.caller(), answer);
    }
  }

  final void reply(Caller caller, Answer answer) {
    host.reply(caller, chain.number(), answer);
  }

  final void send(String node, ToMember message) {
    host.send(node, replica.name, message);
  }

  final long epoch() {
    return chain.epoch();
  }

  /** The node so many places nearer to the tail. */
  final String neighbour(int offset) {
    return chain.members().get(chain.members().indexOf(copy) + offset).node();
  }
}
