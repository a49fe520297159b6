package dev.troupe.raft.kv.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.Resp;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.raft.kv.value.Aggregate;
import dev.troupe.raft.kv.value.HashValue;
import dev.troupe.raft.kv.value.ListValue;
import dev.troupe.raft.kv.value.SetValue;
import dev.troupe.raft.kv.value.SortedSetValue;
import dev.troupe.raft.kv.value.StreamValue;
import dev.troupe.raft.kv.value.Unordered;
import dev.troupe.raft.kv.value.ValueType;
import java.util.ArrayList;
import java.util.List;

/** One run of a command. It keeps the writes back until the reply is made. */
public final class Execution extends WordList {
  private record Write(byte[] key, Object value, boolean keepsDeadline) {}

  private static final byte[] NULL_ARRAY = "*-1\r\n".getBytes(ISO_8859_1);

  private final Invocation invocation;
  private final Keyspace keyspace;
  private final long space;
  private final List<Write> writes = new ArrayList<>(2);

  Execution(Invocation invocation, Keyspace keyspace, long space) {
    super(invocation.words());
    this.invocation = invocation;
    this.keyspace = keyspace;
    this.space = space;
  }

  byte[] run() throws CommandException {
    byte[] reply = invocation.command().action().run(this);
    writes.forEach(write -> keyspace.set(write.key(), write.value(), write.keepsDeadline()));
    return reply;
  }

  @Override
  public long nowMillis() {
    return keyspace.time();
  }

  @Override
  public boolean isResp2() {
    return invocation.resp2();
  }

  @Override
  public boolean has(Revision change) {
    return change.isIn(invocation.revisions());
  }

  /** See {@link Invocation#extra}. */
  long extra() {
    return invocation.extra();
  }

  String name() {
    return invocation.command().name();
  }

  int[] keyPositions() {
    return invocation.keyPositions();
  }

  /** A key as its client knows it, without its database. */
  byte[] keyName(int key) {
    return Databases.name(bytes(key));
  }

  void charge(long units) throws CommandException {
    keyspace.effort().charge(units);
  }

  void requireEffort(long units) throws CommandException {
    keyspace.effort().require(units);
  }

  /** Charges for so many times the work, and cannot overflow. */
  void charge(long times, int units) throws CommandException {
    charge(Math.min(times, Integer.MAX_VALUE) * units);
  }

  /** The value at a key, or {@code absent} if the key is missing. */
  <V> V get(int key, Class<V> type, V absent) throws CommandException {
    Object value = keyspace.get(bytes(key));
    if (value != null && !type.isInstance(value)) {
      throw CommandException.wrongType();
    }
    return value == null ? absent : type.cast(value);
  }

  ListValue list(int key) throws CommandException {
    return get(key, ListValue.class, ListValue.EMPTY);
  }

  Unordered hash(int key) throws CommandException {
    return get(key, HashValue.class, HashValue.EMPTY);
  }

  Unordered set(int key) throws CommandException {
    return get(key, SetValue.class, SetValue.EMPTY);
  }

  SortedSetValue sortedSet(int key) throws CommandException {
    return get(key, SortedSetValue.class, SortedSetValue.EMPTY);
  }

  /** Null if the key is missing, which differs from an empty stream. */
  StreamValue stream(int key) throws CommandException {
    return get(key, StreamValue.class, null);
  }

  /** Changes a key's value, and keeps its deadline. The same object as before is no change. */
  @SuppressWarnings("ReferenceEquality") // values are immutable, and may be long
  void update(int key, Aggregate before, Aggregate after) {
    if (after != before) {
      writes.add(new Write(bytes(key), orNothing(after), true));
    }
  }

  void update(int key, byte[] string) {
    writes.add(new Write(bytes(key), string, true));
  }

  /** Replaces a key of any type, without its deadline; the reply is the new size. */
  byte[] store(int key, Aggregate value) {
    writes.add(new Write(bytes(key), orNothing(value), false));
    return Resp.integer(value.size());
  }

  /** An empty string removes the key. */
  byte[] store(int key, byte[] string) {
    writes.add(new Write(bytes(key), string.length == 0 ? null : string, false));
    return Resp.integer(string.length);
  }

  private static Aggregate orNothing(Aggregate value) {
    return value.isEmpty() && value.type() != ValueType.STREAM ? null : value;
  }

  byte[] publish() throws CommandException {
    // Where nodes make no reports, only the count of the client's node is known.
    return Resp.integer(Math.max(extra(), keyspace.publish(bytes(1), bytes(2))));
  }

  Reply reply() {
    return new Reply(space, keyspace.effort(), isResp2());
  }

  /** A bulk string, or null. */
  byte[] bulk(byte[] bytes) throws CommandException {
    return reply().bulk(bytes).done();
  }

  byte[] nullArray() {
    return nullArray(isResp2());
  }

  static byte[] nullArray(boolean resp2) {
    return resp2 ? NULL_ARRAY : Resp.NULL;
  }
}
