package dev.troupe.raft.typed;

import dev.troupe.raft.SpeculativeMachine.Execution;
import dev.troupe.raft.typed.Handlers.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's part of a {@link TypedMachine}: it runs commands and timers ahead of the log. */
final class RunAhead<S> {
  private static final Logger LOG = LoggerFactory.getLogger(TypedMachine.class);

  /** A request that this leader has run, and whose entry is not applied yet. */
  private record Ahead(long index, boolean isCommand, byte[] reply, List<Timers.Change> undo) {}

  /** The leader keeps a command out of the log, for the reason in the message. */
  private static final class Rejected extends Exception {
    private static final long serialVersionUID = 1L;

    Rejected(String why) {
      super(why, null, false, false);
    }
  }

  private final String group;
  private final Handlers<S> handlers;
  private final StateHistory<S> history;
  private final Timers timers;
  private final StateGuard guard;
  private final Deque<Ahead> ahead = new ArrayDeque<>();
  private final List<Outcomes.Command> batch = new ArrayList<>();
  private boolean guardsEachCommand; // a batch has led to a state that its serializer alters
  private boolean guardHasRefused; // in this batch
  private boolean stateIsRefused; // the acknowledged one, which was found too late
  private long lastTime;

  /** The history's state has just come from its serializer. */
  RunAhead(
      String group, Codec codec, Handlers<S> handlers, StateHistory<S> history, Timers timers) {
    this.group = group;
    this.handlers = handlers;
    this.history = history;
    this.timers = timers;
    this.guard = new StateGuard(codec);
    guard.trust(history.state());
  }

  Execution query(long index, byte[] frame, byte[] reply) {
    ahead.add(new Ahead(index, false, reply, List.of()));
    return new Execution(frame, reply);
  }

  Execution command(long index, long timeMillis, byte[] frame) {
    try { // the outcomes guard a command in the log, so it needs no sums there
      return new Execution(Summed.withoutSums(frame), run(index, timeMillis, frame, List.of()));
    } catch (Rejected e) {
      return rejection(e);
    }
  }

  /** The log gets only the rejection, so no other member meets the cause. */
  private static Execution rejection(Rejected cause) {
    byte[] frame = Control.REJECTION.frame(cause.getMessage());
    return new Execution(frame, Tagged.of(Tagged.REJECTED, Control.text(frame)));
  }

  Execution fireTimer(long index, long timeMillis) {
    Timers.Timer due = timers.first();
    List<Timers.Change> firing = List.of(timers.firing(due.key(), timeMillis));
    try {
      byte[] reply = run(index, timeMillis, due.command(), firing);
      return new Execution(new Firing(due.key(), due.command()).frame(), reply);
    } catch (Rejected e) {
      if (holdsTimersBack()) {
        return rejection(e);
      }
      LOG.error("{}: the timer '{}' has no effect: {}", group, due.key(), e.getMessage());
      ahead.add(new Ahead(index, false, Firing.REJECTED_REPLY, timers.apply(firing)));
      batch.add(new Outcomes.Command(0, 0));
      return new Execution(new Firing(due.key(), new byte[0]).frame(), Firing.REJECTED_REPLY);
    }
  }

  /** Timers wait until a command has mended the state, since nobody would send theirs again. */
  boolean holdsTimersBack() {
    return stateIsRefused;
  }

  /**
   * @param firing empty for a caller's command
   */
  private byte[] run(long index, long timeMillis, byte[] frame, List<Timers.Change> firing)
      throws Rejected {
    Request<S> command;
    try {
      command = handlers.read(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      throw new Rejected(Handlers.UNREAD_COMMAND + e);
    }
    if (!history.wasRead()) {
      var unused = history.fingerprint(); // by which the guard sees a change in place
    }
    int request = command.fingerprint();
    RaftEffect<S, ?> effect;
    try {
      effect = command.runOn(history.state(), timeMillis);
    } catch (Throwable e) {
      history.repair();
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
    history.add(Summed.withoutSums(frame), timeMillis, effect.state());
    lastTime = timeMillis;
    if (guardsEachCommand) {
      guardState(command);
    }
    List<Timers.Change> all =
        firing.isEmpty() ? changes : Stream.concat(firing.stream(), changes.stream()).toList();
    ahead.add(new Ahead(index, true, reply, timers.apply(all)));
    batch.add(command.outcome(request, effect.reply(), changes));
    return reply;
  }

  private <T> T orRejected(Request<S> command, String failure, Supplier<T> step) throws Rejected {
    try {
      return step.get();
    } catch (IllegalArgumentException | LinkageError | StackOverflowError e) {
      history.repair();
      throw new Rejected(failure.formatted(command.name(), e));
    }
  }

  private void guardState(Request<S> command) throws Rejected {
    Optional<String> objection = guard.objection(history, lastTime, true);
    if (objection.isEmpty()) {
      stateIsRefused = false;
      return;
    }
    guardHasRefused = true;
    history.dropSurveyed();
    history.repair();
    stateIsRefused = stateIsRefused || guard.objection(history, lastTime, true).isPresent();
    String why =
        stateIsRefused
            ? "the state is refused already before %s, and timers wait until a command mends it: %s"
                .formatted(command.name(), objection.get())
            : "the state after %s is refused: %s".formatted(command.name(), objection.get());
    LOG.error("{}: {}", group, why);
    throw new Rejected(why);
  }

  void guardEachCommand() {
    guardsEachCommand = true;
  }

  /** Only the state after a batch is looked at, until one fails: then each command is. */
  boolean confirmBatch() {
    if (guardsEachCommand) {
      guardsEachCommand = guardHasRefused || batch.isEmpty();
      guardHasRefused = false;
    } else if (!batch.isEmpty()
        && history.affordsFingerprint()
        && guard.objection(history, lastTime, false).isPresent()) {
      guardsEachCommand = true;
      batch.clear();
      return false;
    }
    return true;
  }

  /** Returns the batch's outcomes, for the entry before it. */
  byte[] endBatch(OptionalLong fingerprint) {
    byte[] bytes = new Outcomes(batch, fingerprint).toBytes();
    batch.clear();
    return bytes;
  }

  boolean isEmpty() {
    return ahead.isEmpty();
  }

  boolean beginsAt(long index) {
    return !ahead.isEmpty() && ahead.peek().index() == index;
  }

  /** Returns the reply of the oldest request, whose entry is now committed. */
  byte[] commitFirst() {
    Ahead first = ahead.remove();
    if (first.isCommand()) {
      history.commit();
    }
    return first.reply();
  }

  void abandon() {
    stateIsRefused = false; // another leader may mend it
    while (!ahead.isEmpty()) {
      var unused = timers.apply(ahead.removeLast().undo());
    }
    if (history.dropUncommitted()) {
      history.repair();
    }
  }
}
