package dev.troupe.raft.kv;

import dev.troupe.raft.kv.SlotTable.Entry;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Remembers the keys as they were before a script changed them. Values are immutable, so that is
 * cheap.
 */
final class UndoLog {
  private final Store store;
  private final long firstEvent;
  private final Deque<Runnable> steps = new ArrayDeque<>();

  UndoLog(Store store) {
    this.store = store;
    this.firstEvent = store.feed().head();
  }

  /** The entry is null for a key that is not stored. */
  void beforeChange(Key key, Entry entry) {
    if (entry == null) {
      byte[] name = key.copy();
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
    steps.push(
        () ->
            table.forEach(e -> store.load(new Key().set(e.key), e.content, e.deadline, e.version)));
  }

  /** The store must not log these changes in turn. */
  void undo() {
    steps.forEach(Runnable::run);
    store.feed().takeFrom(firstEvent);
  }
}
