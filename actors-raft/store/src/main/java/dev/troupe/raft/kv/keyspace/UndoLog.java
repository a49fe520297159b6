package dev.troupe.raft.kv.keyspace;

import dev.troupe.raft.kv.Key;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers the keys as they were before a script or transaction changed them. Values are
 * immutable, so that is cheap.
 */
public final class UndoLog {
  private static final int STEP_BYTES = 128;

  private final Store store;
  private final long firstEvent;
  private final Deque<Runnable> steps = new ArrayDeque<>();

  private final Set<ByteBuffer> remembered = new HashSet<>();
  private final Set<ByteBuffer> hinted; // null if each change gives its own hint
  private long bytes;

  public UndoLog(Store store, boolean mergesHints) {
    this.hinted = mergesHints ? new HashSet<>() : null;
    this.store = store;
    this.firstEvent = store.feed().head();
  }

  /** The memory that it holds for new keys and for dropped tables. */
  public long bytes() {
    return bytes;
  }

  /** False if blocked clients have their hint already. They see only the state at the end. */
  boolean needsHint(Key key) {
    return hinted == null || hinted.add(ByteBuffer.wrap(key.copy()));
  }

  /** The entry is null for a key that is not stored. */
  void beforeChange(Key key, Entry entry) {
    byte[] name = entry == null ? key.copy() : entry.key;
    if (!remembered.add(ByteBuffer.wrap(name))) {
      return;
    }
    if (entry == null) {
      bytes += STEP_BYTES + name.length;
      steps.push(() -> store.remove(new Key().set(name)));
    } else {
      Object content = entry.content;
      long deadline = entry.deadline;
      long version = entry.version;
      steps.push(() -> store.load(new Key().set(entry.key), content, deadline, version));
    }
  }

  /** The store lets go of the table, so it changes no more. */
  void beforeDrop(SlotTable table) {
    table.forEach(
        e -> {
          bytes += Store.KEY_OVERHEAD + e.bytes();
          remembered.remove(ByteBuffer.wrap(e.key));
        });
    steps.push(
        () ->
            table.forEach(e -> store.load(new Key().set(e.key), e.content, e.deadline, e.version)));
  }

  public void forget() {
    steps.clear();
  }

  /** The store must not log these changes in turn. */
  public void undo() {
    steps.forEach(Runnable::run);
    store.feed().takeFrom(firstEvent);
  }
}
