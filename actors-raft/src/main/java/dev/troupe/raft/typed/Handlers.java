package dev.troupe.raft.typed;

import dev.troupe.raft.typed.RaftBehavior.Handler;
import dev.troupe.raft.typed.Timers.Timer;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads requests, runs a behavior's handlers on them, and writes the replies. */
final class Handlers<S> {
  private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

  /** A firing must fit into one message beside others. */
  private static final int LARGEST_TIMER = 64 << 10;

  /** By these beginnings of a rejection, a caller knows that another version may do better. */
  static final String UNREAD_COMMAND =
      "the leader cannot read the command; upgrade all voters first: ";

  static final String FAILED_QUERY = "the answering member cannot run the query: ";

  record Request<S>(Handler<S> handler, Object value) {
    String name() {
      return handler.name();
    }

    int fingerprint() {
      return Fingerprint.ofMessage(value, handler.type());
    }

    int fingerprintOf(Object reply) {
      return Fingerprint.ofMessage(reply, handler.replyType());
    }

    /** The {@code request} is its fingerprint from before the handler, which may change it. */
    Outcomes.Command outcome(int request, Object reply, List<Timers.Change> changes) {
      long started = 0;
      for (Timers.Change change : changes) {
        started += change.timer().map(Timer::hash).orElse(0L);
      }
      return new Outcomes.Command(request, fingerprintOf(reply) + Long.hashCode(started));
    }

    RaftEffect<S, ?> runOn(S state, long timeMillis) {
      return handler.function().apply(state, value, timeMillis);
    }
  }

  private final RaftBehavior<S> behavior;
  private final Codec codec;

  Handlers(RaftBehavior<S> behavior, Codec codec) {
    this.behavior = behavior;
    this.codec = codec;
  }

  /** Throws an IllegalArgumentException if this version cannot read the whole request. */
  Request<S> read(byte[] frame, byte tag) {
    Object request = Summed.read(frame, codec);
    Handler<S> handler = behavior.handlerOf(request);
    if (!Tagged.is(tag, frame) || handler.isCommand() != (tag == Tagged.COMMAND)) {
      throw new IllegalArgumentException(handler.name() + " was sent as another kind of request");
    }
    return new Request<>(handler, request);
  }

  byte[] query(S state, byte[] frame, long timeMillis) {
    try {
      Request<S> query = read(frame, Tagged.QUERY);
      Object reply;
      try {
        reply = query.runOn(state, timeMillis).reply();
      } catch (Exception e) {
        return Tagged.of(Tagged.REJECTED, threw(query, e));
      }
      try {
        return checkedReply(query, reply);
      } catch (IllegalArgumentException e) {
        return Tagged.of(Tagged.REPLY_LOST, e.getMessage());
      }
    } catch (IllegalArgumentException | AssertionError | LinkageError | StackOverflowError e) {
      return Tagged.of(Tagged.REJECTED, FAILED_QUERY + e);
    }
  }

  /** Runs a command again. Only one from a log without outcomes can have thrown before. */
  S rerun(S state, byte[] frame, long timeMillis) {
    Request<S> command = read(frame, Tagged.COMMAND);
    try {
      return command.runOn(state, timeMillis).state();
    } catch (Exception e) {
      return state;
    }
  }

  /** Logs the failure, and returns the caller's part of it. */
  String threw(Request<S> request, Throwable failure) {
    LOG.warn("{}: the handler of {} threw", behavior.group(), request.name(), failure);
    return "the handler of " + request.name() + " threw " + failure;
  }

  /** The command counts even if this fails: the state must not depend on one member's bindings. */
  byte[] reply(Object reply) {
    try {
      return Summed.frame(Tagged.REPLY, reply, codec.write(reply), codec);
    } catch (IllegalArgumentException e) {
      return Tagged.of(Tagged.REPLY_LOST, e.getMessage());
    }
  }

  /** Throws an IllegalArgumentException instead, also if the caller would get another value. */
  byte[] checkedReply(Request<S> request, Object reply) {
    byte[] bytes = codec.writeAlike(reply, RoundTrip.Use.reply(request.handler().replyType()));
    return Summed.frame(Tagged.REPLY, reply, bytes, codec);
  }

  /** Throws an IllegalArgumentException for a timer whose command could not run. */
  List<Timers.Change> timersOf(RaftEffect<S, ?> effect, long now) {
    List<RaftEffect.TimerOrder> orders = effect.timerOrders();
    return orders.isEmpty()
        ? List.of()
        : orders.stream()
            .map(it -> new Timers.Change(it.key(), it.command().map(run -> timer(it, run, now))))
            .toList();
  }

  private Timer timer(RaftEffect.TimerOrder order, RaftRequest<?> value, long now) {
    Request<S> command = new Request<>(behavior.handlerOf(value), value);
    byte[] bytes = codec.writeAlike(value, RoundTrip.Use.REQUEST);
    if (!command.handler().isCommand()) {
      throw new IllegalArgumentException(command.name() + " is a query");
    } else if (bytes.length > LARGEST_TIMER) {
      throw new IllegalArgumentException(command.name() + " has over " + LARGEST_TIMER + " bytes");
    }
    return new Timer(
        order.key(),
        now + order.delayMillis(),
        order.repeats() ? order.delayMillis() : 0,
        Tagged.of(Tagged.COMMAND, bytes),
        command.fingerprint(),
        codec.manifest(value),
        FieldSums.withEmptyFields(value));
  }

  /** Says why this version would not run a snapshot's timer as it was started. */
  Optional<String> misreading(Timer timer) {
    String subject = "the command of the timer '" + timer.key() + "'";
    try {
      Request<S> command = read(timer.command(), Tagged.COMMAND);
      List<String> lost = FieldSums.lostIn(command.value(), timer.sums());
      if (lost.isEmpty() || command.fingerprint() == timer.fingerprint()) {
        return Optional.empty();
      }
      return !timer.manifest().equals(codec.manifest(command.value()))
          ? FieldSums.gapInMigration(command.value(), timer.sums(), lost)
              .map(gap -> "the migration of " + subject + " " + gap)
          : Optional.of(
              "%s loses or alters %s (give its serializer a migration)"
                  .formatted(subject, String.join(", ", lost)));
    } catch (IllegalArgumentException | LinkageError e) {
      return Optional.of(subject + " is unknown: " + e.getMessage());
    }
  }
}
