package dev.troupe.raft.typed;

import dev.troupe.raft.typed.RaftBehavior.Handler;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads requests, runs a behavior's handlers on them, and writes the replies. */
final class Handlers<S> {
  private static final Logger LOG = LoggerFactory.getLogger(Handlers.class);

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

    RaftEffect<S, ?> runOn(S state) {
      return handler.function().apply(state, value);
    }
  }

  private final RaftBehavior<S> behavior;
  private final Codec codec;
  private final Set<Class<?>> readableReplies = new HashSet<>();

  Handlers(RaftBehavior<S> behavior, Codec codec) {
    this.behavior = behavior;
    this.codec = codec;
  }

  /** Throws an IllegalArgumentException if this version does not know the request. */
  Request<S> read(byte[] frame, byte tag) {
    Object request = codec.read(Tagged.body(frame));
    Handler<S> handler = behavior.handlerOf(request);
    if (!Tagged.is(tag, frame) || handler.isCommand() != (tag == Tagged.COMMAND)) {
      throw new IllegalArgumentException(handler.name() + " was sent as another kind of request");
    }
    return new Request<>(handler, request);
  }

  byte[] query(S state, byte[] frame) {
    try {
      Request<S> query = read(frame, Tagged.QUERY);
      try {
        return reply(query.runOn(state).reply());
      } catch (Exception e) {
        return Tagged.of(Tagged.REJECTED, threw(query, e));
      }
    } catch (IllegalArgumentException | AssertionError | LinkageError | StackOverflowError e) {
      return Tagged.of(Tagged.REJECTED, "the answering member cannot run the query: " + e);
    }
  }

  /** Runs a command again. Only one from a log without outcomes can have thrown before. */
  S rerun(S state, byte[] frame) {
    Request<S> command = read(frame, Tagged.COMMAND);
    try {
      return command.runOn(state).state();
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
      return Tagged.of(Tagged.REPLY, codec.write(reply));
    } catch (IllegalArgumentException e) {
      return Tagged.of(Tagged.REPLY_LOST, e.getMessage());
    }
  }

  /** Throws an IllegalArgumentException instead, and reads back the first reply of each class. */
  byte[] checkedReply(Object reply) {
    if (reply == null || readableReplies.contains(reply.getClass())) {
      return Tagged.of(Tagged.REPLY, codec.write(reply));
    }
    byte[] bytes = codec.writeChecked(reply);
    readableReplies.add(reply.getClass());
    return Tagged.of(Tagged.REPLY, bytes);
  }
}
