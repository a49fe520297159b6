package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.Handlers.Request;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a behavior's handlers as the state machine of one member. */
final class TypedMachine<S> implements SpeculativeMachine {
  private static final Logger LOG = LoggerFactory.getLogger(TypedMachine.class);
  private static final String CAUSES = ", because the code was edited or is not deterministic";

  private final RaftBehavior<S> behavior;
  private final Codec codec;
  private final Handlers<S> handlers;
  private StateHistory<S> history;
  private Timers timers = new Timers();
  private RunAhead<S> ahead;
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
    this.ahead = new RunAhead<>(behavior.group(), codec, handlers, history, timers);
  }

  private StateHistory<S> historyFrom(byte[] state) {
    return new StateHistory<>(codec, behavior.firstState().getClass(), handlers::rerun, state);
  }

  S state() {
    return history.state();
  }

  Timers timers() {
    return timers;
  }

  @Override
  public long nextDeadline() {
    return ahead.holdsTimersBack() ? Long.MAX_VALUE : timers.nextDue();
  }

  private OptionalLong fingerprint() {
    return timers.addedTo(history.fingerprint());
  }

  // ---- the leader, before the log

  @Override
  public Execution speculate(long index, long timeMillis, byte[] frame) {
    speculatedTo = index;
    return Tagged.is(Tagged.QUERY, frame)
        ? ahead.query(index, frame, answer(index, timeMillis, frame))
        : ahead.command(index, timeMillis, frame);
  }

  @Override
  public Execution fireTimer(long index, long timeMillis) {
    speculatedTo = index;
    return ahead.fireTimer(index, timeMillis);
  }

  @Override
  public boolean confirmBatch() {
    return ahead.confirmBatch();
  }

  @Override
  public byte[] outcomes(long index) {
    speculatedTo = Math.max(speculatedTo, index);
    unchecked = !history.affordsFingerprint();
    OptionalLong state = unchecked ? OptionalLong.empty() : fingerprint();
    history.gap().ifPresent(this::warnOfGap);
    return ahead.endBatch(state);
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
    ahead.abandon();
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
    if (ahead.beginsAt(index)) {
      return ahead.commitFirst();
    }
    if (Tagged.is(Tagged.QUERY, frame)) {
      return answer(index, timeMillis, frame);
    }
    cutShort = false; // a log may have commands without fingerprints
    byte[] reply =
        Tagged.is(Tagged.TIMER, frame)
            ? applyFiring(index, timeMillis, Firing.of(frame))
            : applyCommand(index, timeMillis, frame);
    endBatchIfWhole(index);
    return reply;
  }

  private byte[] applyFiring(long index, long timeMillis, Firing firing) {
    var unused = timers.apply(List.of(timers.firing(firing.key(), timeMillis)));
    if (!firing.wasRejected()) {
      return applyCommand(index, timeMillis, firing.command());
    }
    if (check.isUnderWay()) {
      check.skip();
    }
    return Firing.REJECTED_REPLY;
  }

  private byte[] applyCommand(long index, long timeMillis, byte[] frame) {
    try {
      try {
        return run(index, timeMillis, frame);
      } catch (StackOverflowError e) {
        return DeepStack.call(
            () -> {
              history.repair();
              return run(index, timeMillis, frame);
            });
      }
    } catch (Diverged e) {
      diverge(e.getMessage(), e.getCause());
    } catch (AssertionError | LinkageError | StackOverflowError e) {
      diverge("the command at entry %s fails here with %s".formatted(index, e), e);
    }
    history.repair();
    if (check.isUnderWay()) {
      check.skip();
    }
    return Tagged.of(Tagged.REJECTED, "the operator has skipped the command");
  }

  private byte[] run(long index, long timeMillis, byte[] frame) {
    Request<S> command;
    try {
      command = handlers.read(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException e) {
      throw new Diverged("entry %s is an unknown command: %s".formatted(index, e.getMessage()), e);
    }
    int request = command.fingerprint();
    RaftEffect<S, ?> effect;
    List<Timers.Change> changes;
    try {
      effect = command.runOn(state(), timeMillis);
      changes = handlers.timersOf(effect, timeMillis);
    } catch (Exception e) {
      if (check.isUnderWay()) {
        throw new Diverged(
            "the command %s at entry %s was acknowledged, but throws %s"
                .formatted(command.name(), index, e),
            e);
      }
      commit(frame, timeMillis, state()); // an entry without outcomes keeps a change in place
      return Tagged.of(Tagged.REJECTED, handlers.threw(command, e));
    }
    byte[] reply = handlers.reply(effect.reply());
    Outcomes.Command own = command.outcome(request, effect.reply(), changes);
    commit(frame, timeMillis, effect.state());
    var unused = timers.apply(changes);
    return !check.isUnderWay() || check.next(index, command.name(), own)
        ? reply
        : Tagged.of(Tagged.REPLY_LOST, "another version of the application has run the command");
  }

  private void commit(byte[] frame, long timeMillis, S next) {
    history.add(frame, timeMillis, next);
    history.commit();
  }

  private void endBatchIfWhole(long index) {
    check.endIfWhole(index, this::fingerprint).ifPresent(why -> diverge(why + CAUSES, null));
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

  private byte[] answer(long index, long timeMillis, byte[] frame) {
    boolean snapshot = Control.of(frame).equals(Optional.of(Control.TAKE_SNAPSHOT));
    return snapshot ? handlers.reply(index) : query(frame, timeMillis);
  }

  /** For Troupe's own frames, which need no time. */
  @Override
  public byte[] query(byte[] frame) {
    return query(frame, 0);
  }

  @Override
  public byte[] query(byte[] frame, long timeMillis) {
    Optional<Control> control = Control.of(frame);
    if (control.isEmpty()) {
      return handlers.query(state(), frame, timeMillis);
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
      byte[] bytes = codec.writeAlike(state);
      List<Timers.Timer> running = timers.all();
      SortedMap<String, Long> sums = FieldSums.of(state);
      OptionalLong hash = of.fingerprint();
      long bits = check.bits();
      ToLongFunction<Object> bitsOf =
          copy -> bits & Fingerprint.bitsInCommon(hash, of.fingerprintOf(copy));
      return out -> {
        try {
          TypedSnapshot.verified(codec, state, sums, bytes, bitsOf)
              .writeTo(new DataOutputStream(out), behavior.firstState().getClass(), running);
          of.offer(position, bytes);
        } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
          throw failed(e);
        }
      };
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      ahead.guardEachCommand();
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
    cutShort = false;
    check = new OutcomeCheck(snapshot.bits());
    timers = Timers.of(snapshot.timers());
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
    ahead = new RunAhead<>(behavior.group(), codec, handlers, history, timers);
    snapshot.difference(behavior, codec, state()).ifPresent(why -> diverge(why, null));
    snapshot.timers().forEach(it -> handlers.misreading(it).ifPresent(why -> diverge(why, null)));
  }
}
