package dev.troupe.raft;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Stands before an application's state machine and reports each command that it applies. Commands
 * carry a number through the log for that; the application's machine does not see it.
 */
record WatchedMachine(StateMachine machine, Watcher watcher) implements StateMachine {

  interface Watcher {
    void applied(int number, long index, byte[] reply);
  }

  /** The commands with which {@link RaftWorld#finish} ends a run are text, and lack this mark. */
  static final byte NUMBERED = 0;

  static final int HEADER = 1 + Integer.BYTES;

  WatchedMachine {
    Objects.requireNonNull(machine, "the supplier has returned null");
    if (machine instanceof DiskStateMachine) {
      throw new IllegalArgumentException("the files of a DiskStateMachine are not simulated");
    }
  }

  static byte[] numbered(int number, byte[] command) {
    return ByteBuffer.allocate(HEADER + command.length)
        .put(NUMBERED)
        .putInt(number)
        .put(command)
        .array();
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    if (command[0] != NUMBERED) {
      return new byte[0];
    }
    byte[] reply =
        machine.apply(index, timeMillis, Arrays.copyOfRange(command, HEADER, command.length));
    watcher.applied(ByteBuffer.wrap(command).getInt(1), index, reply);
    return reply;
  }

  @Override
  public byte[] query(byte[] query) {
    return machine.query(query);
  }

  @Override
  public byte[] query(byte[] query, long timeMillis) {
    return machine.query(query, timeMillis);
  }

  @Override
  public boolean awaitsExpiry(byte[] query, long timeMillis) {
    return machine.awaitsExpiry(query, timeMillis);
  }

  @Override
  public boolean holdsBack(byte[] query, byte[] answer, long timeMillis) {
    return machine.holdsBack(query, answer, timeMillis);
  }

  @Override
  public boolean isSlow(byte[] query) {
    return machine.isSlow(query);
  }

  @Override
  public Supplier<byte[]> slowQuery(byte[] query, long timeMillis) {
    return machine.slowQuery(query, timeMillis);
  }

  @Override
  public void advanceTime(long timeMillis) {
    machine.advanceTime(timeMillis);
  }

  @Override
  public void newLeader(long timeMillis) {
    machine.newLeader(timeMillis);
  }

  @Override
  public void tick(long timeMillis) {
    machine.tick(timeMillis);
  }

  @Override
  public long nextDeadline() {
    return machine.nextDeadline();
  }

  @Override
  public Capture capture() {
    return machine.capture();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    machine.restore(in);
  }
}
