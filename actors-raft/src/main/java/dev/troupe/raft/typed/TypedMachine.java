package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.Handlers.Request;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a behavior's handlers as the state machine of one member. */
final class TypedMachine<S> implements SpeculativeMachine {
  private static final Logger LOG = LoggerFactory.getLogger(TypedMachine.class);
  private static final String CAUSES = ", because the code was edited or is not deterministic";

  /** A request that this leader has run, and whose entry is not applied yet. */
  private record Ahead(long index, boolean isCommand, byte[] reply) {}

  private final RaftBehavior<S> behavior;
  private final Codec codec;
  private final Handlers<S> handlers;
  private final Queue<Ahead> ahead = new ArrayDeque<>();
  private final List<Outcomes.Command> batch = new ArrayList<>();
  private StateHistory<S> history;
  private OutcomeCheck check = new OutcomeCheck(Fingerprint.ALL_BITS);
  private long speculatedTo;
  private boolean cutShort;
  private boolean unchecked;
  private boolean acceptsChanges;
  private boolean warnedOfGap;
  private boolean wantsSnapshot;
  private long snapshotIndex;
  private volatile Optional<String> snapshotFailure = Optional.empty();

  TypedMachine(RaftBehavior<S> behavior, Codec codec, byte[] firstState) {
    this.behavior = behavior;
    this.codec = codec;
    this.handlers = new Handlers<>(behavior, codec);
    this.history = historyFrom(firstState);
  }

  private StateHistory<S> historyFrom(byte[] state) {
    return new StateHistory<>(codec, behavior.firstState().getClass(), handlers::rerun, state);
  }

  S state() {
    return history.state();
  }

  // ---- the leader, before the log

  @Override
  public Execution speculate(long index, byte[] frame) {
    speculatedTo = index;
    if (Tagged.is(Tagged.QUERY, frame)) {
      byte[] reply = answer(index, frame);
      ahead.add(new Ahead(index, false, reply));
      return new Execution(frame, reply);
    }
    Request<S> command;
    try {
      command = handlers.read(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      return rejected("the leader cannot read the command; upgrade all voters first: " + e);
    }
    int request = command.fingerprint();
    RaftEffect<S, ?> effect;
    try {
      effect = command.runOn(state());
    } catch (Throwable e) { // the log gets only the rejection, so no other member meets it
      repair();
      return rejected(handlers.threw(command, e));
    }
    byte[] reply;
    try {
      reply = handlers.checkedReply(effect.reply());
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      repair();
      return rejected("the reply to %s cannot be sent: %s".formatted(command.name(), e));
    }
    ahead.add(new Ahead(index, true, reply));
    history.add(frame, effect.state());
    batch.add(new Outcomes.Command(request, command.fingerprintOf(effect.reply())));
    return new Execution(frame, reply);
  }

  private Execution rejected(String why) {
    byte[] frame = Control.REJECTION.frame(why);
    return new Execution(frame, query(frame));
  }

  @Override
  public byte[] outcomes(long index) {
    speculatedTo = Math.max(speculatedTo, index);
    unchecked = !history.affordsFingerprint();
    OptionalLong state = unchecked ? OptionalLong.empty() : history.fingerprint();
    history.gap().ifPresent(this::warnOfGap);
    byte[] bytes = new Outcomes(batch, state).toBytes();
    batch.clear();
    return bytes;
  }

  private void warnOfGap(String gap) {
    if (!warnedOfGap) {
      warnedOfGap = true;
      LOG.warn(
          "{}: the state {}, so an edit of the code may change it unnoticed",
          behavior.group(),
          gap);
    }
  }

  @Override
  public boolean isUnchecked() {
    return unchecked;
  }

  @Override
  public void abandon() {
    speculatedTo = 0;
    ahead.clear();
    if (history.dropUncommitted()) {
      repair();
    }
  }

  private void repair() {
    try {
      var unused = history.repair();
    } catch (StackOverflowError e) {
      var unused = DeepStack.call(history::repair);
    }
  }

  // ---- all members, behind the log

  @Override
  public void expect(long index, byte[] outcomes) {
    if (index > speculatedTo) {
      check.begin(Outcomes.of(outcomes));
      endBatchIfWhole(index);
    } else if (Outcomes.of(outcomes).state().isPresent()) {
      check.compareAllBits();
    }
    cutShort = false;
  }

  /** Of a batch that was committed only in part, the new leader's next fingerprint decides. */
  @Override
  public void newLeader(long timeMillis) {
    cutShort |= check.isUnderWay();
    check = new OutcomeCheck(check.bits());
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] frame) {
    if (Control.of(frame).equals(Optional.of(Control.TAKE_SNAPSHOT))) {
      wantsSnapshot = true;
      snapshotFailure = Optional.empty();
    }
    if (!ahead.isEmpty() && ahead.peek().index() == index) {
      Ahead own = ahead.remove();
      if (own.isCommand()) {
        history.commit();
      }
      return own.reply();
    }
    if (Tagged.is(Tagged.QUERY, frame)) {
      return answer(index, frame);
    }
    cutShort = false; // a leader of format 4 writes no fingerprints
    byte[] reply = applyCommand(index, frame);
    endBatchIfWhole(index);
    return reply;
  }

  private byte[] applyCommand(long index, byte[] frame) {
    try {
      try {
        return run(index, frame);
      } catch (StackOverflowError e) {
        return DeepStack.call(
            () -> {
              var unused = history.repair();
              return run(index, frame);
            });
      }
    } catch (Diverged e) {
      diverge(e.getMessage(), e.getCause());
    } catch (AssertionError | LinkageError | StackOverflowError e) {
      diverge("the command at entry %s fails here with %s".formatted(index, e), e);
    }
    repair();
    if (check.isUnderWay()) {
      check.skip();
    }
    return Tagged.of(Tagged.REJECTED, "the operator has skipped the command");
  }

  private byte[] run(long index, byte[] frame) {
    Request<S> command;
    try {
      command = handlers.read(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException e) {
      throw new Diverged("entry %s is an unknown command: %s".formatted(index, e.getMessage()), e);
    }
    int request = command.fingerprint();
    RaftEffect<S, ?> effect;
    try {
      effect = command.runOn(state());
    } catch (Exception e) {
      if (check.isUnderWay()) {
        throw new Diverged(
            "the command %s at entry %s was acknowledged, but throws %s"
                .formatted(command.name(), index, e),
            e);
      }
      commit(frame, state()); // format 4 has no outcomes, and keeps a change in place
      return Tagged.of(Tagged.REJECTED, handlers.threw(command, e));
    }
    byte[] reply = handlers.reply(effect.reply());
    Outcomes.Command own = new Outcomes.Command(request, command.fingerprintOf(effect.reply()));
    commit(frame, effect.state());
    return !check.isUnderWay() || check.next(index, command.name(), own)
        ? reply
        : Tagged.of(Tagged.REPLY_LOST, "another version of the application has run the command");
  }

  private void commit(byte[] frame, S next) {
    history.add(frame, next);
    history.commit();
  }

  private void endBatchIfWhole(long index) {
    check.endIfWhole(index, history::fingerprint).ifPresent(why -> diverge(why + CAUSES, null));
  }

  /** Returns only if the operator has accepted the changes. */
  private void diverge(String why, Throwable cause) {
    if (!acceptsChanges) {
      throw new Diverged(why, cause);
    }
    if (!wantsSnapshot) {
      LOG.warn("{}: accepted by troupe.raft.accept-changes-until: {}", behavior.group(), why);
    }
    wantsSnapshot = true;
  }

  @Override
  public void acceptChanges(boolean accepts) {
    acceptsChanges = accepts;
  }

  @Override
  public boolean isSettled() {
    return ahead.isEmpty() && !check.isUnderWay() && !cutShort;
  }

  // ---- queries

  private byte[] answer(long index, byte[] frame) {
    boolean snapshot = Control.of(frame).equals(Optional.of(Control.TAKE_SNAPSHOT));
    return snapshot ? handlers.reply(index) : query(frame);
  }

  @Override
  public byte[] query(byte[] frame) {
    Optional<Control> control = Control.of(frame);
    if (control.isEmpty()) {
      return handlers.query(state(), frame);
    }
    if (control.get() != Control.HAS_SNAPSHOT) {
      return Tagged.of(Tagged.REJECTED, Control.text(frame));
    }
    boolean taken = snapshotIndex >= Long.parseLong(Control.text(frame));
    return snapshotFailure
        .filter(failure -> !taken)
        .map(failure -> Tagged.of(Tagged.REJECTED, failure))
        .orElseGet(() -> handlers.reply(taken));
  }

  // ---- snapshots

  @Override
  public boolean takeSnapshotWish() {
    boolean wanted = wantsSnapshot;
    wantsSnapshot = false;
    return wanted;
  }

  @Override
  public void onSnapshot(long index) {
    snapshotIndex = Math.max(snapshotIndex, index);
  }

  /** Serializes at once, so that a handler which changes its state in place spoils no snapshot. */
  @Override
  public Capture capture() {
    StateHistory<S> of = history;
    long position = of.position();
    S state = of.state();
    try {
      byte[] bytes = codec.write(state);
      SortedMap<String, Long> sums = Fingerprint.byField(state);
      OptionalLong hash = of.fingerprint();
      long bits = check.bits();
      ToLongFunction<Object> bitsOf =
          copy -> bits & Fingerprint.bitsInCommon(hash, of.fingerprintOf(copy));
      return out -> {
        try {
          TypedSnapshot.verified(codec, state, sums, bytes, bitsOf)
              .writeTo(new DataOutputStream(out), behavior.firstState().getClass());
          of.offer(position, bytes);
        } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
          throw failed(e);
        }
      };
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      return out -> {
        throw failed(e);
      };
    }
  }

  private IOException failed(Throwable cause) {
    String why =
        cause instanceof Error ? "the state's serializer fails with " + cause : cause.getMessage();
    snapshotFailure = Optional.of(why);
    return new IOException(why, cause);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    TypedSnapshot snapshot = TypedSnapshot.readFrom(new DataInputStream(in));
    speculatedTo = 0;
    ahead.clear();
    cutShort = false;
    check = new OutcomeCheck(snapshot.bits());
    if (snapshot.bits() == Fingerprint.NO_BITS) {
      warnOfGap("comes back from its serializer with other values in its fields");
    }
    try {
      history = historyFrom(snapshot.state());
    } catch (IllegalArgumentException | LinkageError e) {
      throw new Diverged(
          "this version cannot read the snapshot's state (give its serializer a migration): "
              + e.getMessage(),
          e);
    }
    snapshot.difference(behavior, codec, state()).ifPresent(why -> diverge(why, null));
  }
}
