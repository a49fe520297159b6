package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.typed.Handlers.Request;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a behavior's handlers as the state machine of one member. */
final class TypedMachine<S> implements SpeculativeMachine {
  private static final Logger LOG = LoggerFactory.getLogger(TypedMachine.class);
  private static final String CAUSES = ", because the code was edited or is not deterministic";

  /** A request that this leader has run, and whose entry is not applied yet. */
  private record Ahead(long index, boolean isCommand, byte[] reply, List<Timers.Change> undo) {}

  /** The leader keeps a command out of the log, for the reason in the message. */
  private static final class Rejected extends Exception {
    private static final long serialVersionUID = 1L;

    Rejected(String why) {
      super(why, null, false, false);
    }
  }

  private static final byte[] TIMER_REJECTED = Tagged.of(Tagged.REJECTED, "a timer's command");

  private final RaftBehavior<S> behavior;
  private final Codec codec;
  private final Handlers<S> handlers;
  private final Deque<Ahead> ahead = new ArrayDeque<>();
  private final List<Outcomes.Command> batch = new ArrayList<>();
  private final StateGuard guard;
  private StateHistory<S> history;
  private Timers timers = new Timers();
  private boolean guardsEachCommand; // a batch has led to a state that its serializer alters
  private boolean guardHasRefused; // in this batch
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
    this.guard = new StateGuard(codec);
    guard.trust(state());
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
    return timers.nextDue();
  }

  /** Covers the timers, so that a member whose version lacks one does not serve. */
  private OptionalLong fingerprint() {
    OptionalLong state = history.fingerprint();
    return state.isEmpty() ? state : OptionalLong.of(state.getAsLong() + timers.hash());
  }

  private static Outcomes.Command outcome(
      Request<?> command, int request, Object reply, List<Timers.Change> changes) {
    long started = 0;
    for (Timers.Change change : changes) {
      started += change.timer().map(Timers.Timer::hash).orElse(0L);
    }
    return new Outcomes.Command(request, command.fingerprintOf(reply) + Long.hashCode(started));
  }

  // ---- the leader, before the log

  @Override
  public Execution speculate(long index, long timeMillis, byte[] frame) {
    speculatedTo = index;
    if (Tagged.is(Tagged.QUERY, frame)) {
      byte[] reply = answer(index, timeMillis, frame);
      ahead.add(new Ahead(index, false, reply, List.of()));
      return new Execution(frame, reply);
    }
    try {
      return new Execution(frame, runAhead(index, timeMillis, frame, List.of()));
    } catch (Rejected e) { // the log gets only the rejection, so no other member meets the cause
      byte[] rejection = Control.REJECTION.frame(e.getMessage());
      return new Execution(rejection, query(rejection));
    }
  }

  @Override
  public Execution fireTimer(long index, long timeMillis) {
    speculatedTo = index;
    Timers.Timer due = timers.first();
    List<Timers.Change> firing = List.of(timers.firing(due.key(), timeMillis));
    try {
      byte[] reply = runAhead(index, timeMillis, due.command(), firing);
      return new Execution(new Firing(due.key(), due.command()).frame(), reply);
    } catch (Rejected e) {
      LOG.error(
          "{}: the timer '{}' has no effect: {}", behavior.group(), due.key(), e.getMessage());
      ahead.add(new Ahead(index, false, TIMER_REJECTED, timers.apply(firing)));
      batch.add(new Outcomes.Command(0, 0));
      return new Execution(new Firing(due.key(), new byte[0]).frame(), TIMER_REJECTED);
    }
  }

  /**
   * @param firing empty for a caller's command
   */
  private byte[] runAhead(long index, long timeMillis, byte[] frame, List<Timers.Change> firing)
      throws Rejected {
    Request<S> command;
    try {
      command = handlers.read(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      throw new Rejected("the leader cannot read the command; upgrade all voters first: " + e);
    }
    if (!history.wasRead()) {
      var unused = history.fingerprint(); // by which the guard sees a change in place
    }
    int request = command.fingerprint();
    RaftEffect<S, ?> effect;
    try {
      effect = command.runOn(state(), timeMillis);
    } catch (Throwable e) {
      repair();
      throw new Rejected(handlers.threw(command, e));
    }
    byte[] reply =
        orRejected(
            command,
            "the reply to %s cannot be sent: %s",
            () ->
                firing.isEmpty()
                    ? handlers.checkedReply(command, effect.reply())
                    : handlers.reply(effect.reply()));
    List<Timers.Change> changes =
        orRejected(
            command, "a timer of %s cannot start: %s", () -> handlers.timersOf(effect, timeMillis));
    history.add(frame, timeMillis, effect.state());
    if (guardsEachCommand) {
      guardState(command);
    }
    List<Timers.Change> all =
        firing.isEmpty() ? changes : Stream.concat(firing.stream(), changes.stream()).toList();
    ahead.add(new Ahead(index, true, reply, timers.apply(all)));
    batch.add(outcome(command, request, effect.reply(), changes));
    return reply;
  }

  private <T> T orRejected(Request<S> command, String failure, Supplier<T> step) throws Rejected {
    try {
      return step.get();
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      repair();
      throw new Rejected(failure.formatted(command.name(), e));
    }
  }

  private void guardState(Request<S> command) throws Rejected {
    Optional<String> objection = guard.objection(history, true);
    if (objection.isPresent()) {
      guardHasRefused = true;
      history.dropSurveyed();
      repair();
      String why = "the state after %s is refused: %s".formatted(command.name(), objection.get());
      LOG.error("{}: {}", behavior.group(), why);
      throw new Rejected(why);
    }
  }

  /** Only the state after a batch is looked at, until one fails: then each command is. */
  @Override
  public boolean confirmBatch() {
    if (guardsEachCommand) {
      guardsEachCommand = guardHasRefused || batch.isEmpty();
      guardHasRefused = false;
    } else if (!batch.isEmpty()
        && history.affordsFingerprint()
        && guard.objection(history, false).isPresent()) {
      guardsEachCommand = true;
      batch.clear();
      return false;
    }
    return true;
  }

  @Override
  public byte[] outcomes(long index) {
    speculatedTo = Math.max(speculatedTo, index);
    unchecked = !history.affordsFingerprint();
    OptionalLong state = unchecked ? OptionalLong.empty() : fingerprint();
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
    while (!ahead.isEmpty()) {
      var unused = timers.apply(ahead.removeLast().undo());
    }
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
      return answer(index, timeMillis, frame);
    }
    cutShort = false; // a leader of format 4 writes no fingerprints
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
    return TIMER_REJECTED;
  }

  private byte[] applyCommand(long index, long timeMillis, byte[] frame) {
    try {
      try {
        return run(index, timeMillis, frame);
      } catch (StackOverflowError e) {
        return DeepStack.call(
            () -> {
              var unused = history.repair();
              return run(index, timeMillis, frame);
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
      commit(frame, timeMillis, state()); // format 4 has no outcomes, and keeps a change in place
      return Tagged.of(Tagged.REJECTED, handlers.threw(command, e));
    }
    byte[] reply = handlers.reply(effect.reply());
    Outcomes.Command own = outcome(command, request, effect.reply(), changes);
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
      guardsEachCommand = true;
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
    snapshot.difference(behavior, codec, state()).ifPresent(why -> diverge(why, null));
    snapshot.timers().forEach(it -> handlers.misreading(it).ifPresent(why -> diverge(why, null)));
  }
}
