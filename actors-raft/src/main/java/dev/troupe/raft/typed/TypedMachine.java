package dev.troupe.raft.typed;

import dev.troupe.raft.StateMachine;
import dev.troupe.raft.typed.RaftBehavior.Handler;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a behavior's handlers as the state machine of one member. */
final class TypedMachine<S> implements StateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(TypedMachine.class);
  private static final int SNAPSHOT_FORMAT = 1;
  private static final String UPGRADE =
      "; restart this member with a version of the application that knows it";

  private final RaftBehavior<S> behavior;
  private final Codec codec;

  /**
   * Snapshots name these, since an old member's serializer may silently drop what a new command has
   * added to the state.
   */
  private final SortedSet<String> executedCommands = new TreeSet<>();

  private S state;

  TypedMachine(RaftBehavior<S> behavior, Codec codec, byte[] firstState) {
    this.behavior = behavior;
    this.codec = codec;
    this.state = readState(firstState);
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] frame) {
    if (Tagged.is(Tagged.QUERY, frame)) {
      return query(frame);
    }
    try {
      return handle(frame, Tagged.COMMAND);
    } catch (IllegalArgumentException unknown) { // others execute it, so it must not be skipped
      throw new IllegalStateException(
          "unknown command: " + unknown.getMessage() + UPGRADE, unknown);
    }
  }

  @Override
  public byte[] query(byte[] frame) {
    try {
      return handle(frame, Tagged.QUERY);
    } catch (IllegalArgumentException | AssertionError | LinkageError | StackOverflowError e) {
      return Tagged.of(Tagged.REJECTED, "the answering member cannot run the query: " + e);
    }
  }

  private byte[] handle(byte[] frame, byte tag) {
    Object request = codec.read(Tagged.body(frame));
    Handler<S> handler = behavior.handlerOf(request);
    if (!Tagged.is(tag, frame) || handler.isCommand() != (tag == Tagged.COMMAND)) {
      throw new IllegalArgumentException(handler.name() + " was sent as another kind of request");
    }
    RaftEffect<S, ?> effect;
    try {
      effect = handler.function().apply(state, request);
    } catch (Exception e) {
      LOG.warn("{}: the handler of {} threw", behavior.group(), handler.name(), e);
      return Tagged.of(Tagged.REJECTED, "the handler of " + handler.name() + " threw " + e);
    }
    if (handler.isCommand()) {
      state = effect.state();
      executedCommands.add(handler.name());
    }
    return reply(effect.reply());
  }

  /** The command counts even if this fails: the state must not depend on one member's bindings. */
  private byte[] reply(Object reply) {
    try {
      return Tagged.of(Tagged.REPLY, codec.write(reply));
    } catch (IllegalArgumentException e) {
      return Tagged.of(Tagged.REPLY_LOST, e.getMessage());
    }
  }

  /** Serializes at once, so that a handler which changes its state in place spoils no snapshot. */
  @Override
  public Capture capture() {
    List<String> commands = List.copyOf(executedCommands);
    try {
      byte[] bytes = codec.write(state);
      return out -> write(commands, bytes, new DataOutputStream(out));
    } catch (IllegalArgumentException e) {
      return out -> {
        throw new IOException(e.getMessage(), e);
      };
    }
  }

  private void write(List<String> commands, byte[] bytes, DataOutputStream out) throws IOException {
    var unused = readSnapshot(bytes); // an unreadable snapshot must not replace the log
    out.writeByte(SNAPSHOT_FORMAT);
    out.writeInt(commands.size());
    for (String command : commands) {
      out.writeUTF(command);
    }
    out.write(bytes);
  }

  @Override
  public void restore(InputStream stream) throws IOException {
    DataInputStream in = new DataInputStream(stream);
    int format = in.readByte();
    if (format != SNAPSHOT_FORMAT) {
      throw new IOException("unknown snapshot format " + format + UPGRADE);
    }
    executedCommands.clear();
    for (int left = in.readInt(); left > 0; left--) {
      String command = in.readUTF();
      if (!behavior.handles(command)) {
        throw new IOException("the state results from the unknown command " + command + UPGRADE);
      }
      executedCommands.add(command);
    }
    state = readSnapshot(in.readAllBytes());
  }

  private S readSnapshot(byte[] bytes) throws IOException {
    try {
      return readState(bytes);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @SuppressWarnings("unchecked") // the bytes were written from an S
  private S readState(byte[] bytes) {
    return (S) codec.read(bytes);
  }
}
