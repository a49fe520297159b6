package dev.troupe.raft.kv;

import dev.troupe.raft.kv.keyspace.Deadlines;
import dev.troupe.raft.kv.keyspace.SlotTable.Entry;
import dev.troupe.raft.kv.keyspace.Store;
import java.util.Iterator;
import java.util.stream.IntStream;

/** Finds out whether a query would show a key whose deadline has come by the reader's clock. */
final class DueKeys {

  /** With more due keys than this, a query with a pattern waits without matching them all. */
  private static final int MOST_MATCHED = 256;

  private final Store store;
  private final long time;
  private final Key key = new Key();

  DueKeys(Store store, long time) {
    this.store = store;
    this.time = time;
  }

  boolean areMetBy(KvReader query, KvReader inner) {
    if (query.op() != KvOp.EXEC_QUERIES) {
      return areMetBy(query);
    }
    for (int i = 0; i < query.count(); i++) {
      boolean isCondition = i / 2 < query.second();
      if (isCondition ? i % 2 == 0 && isDue(query, i) : inner.read(query, i) && areMetBy(inner)) {
        return true;
      }
    }
    return false;
  }

  private boolean areMetBy(KvReader query) {
    return switch (query.op()) {
      case TIME, SCRIPT_EXISTS, FEED, REPLY, KEY_EVENTS -> false;
      case COLLECTION_QUERY ->
          IntStream.of(KeyPositions.of(query)).anyMatch(at -> isDue(query, at));
      case DBSIZE, DATABASES, RANDOMKEY, SCAN, KEYS -> anyMatches(query);
      case COUNT_IN_SLOT, KEYS_IN_SLOT -> store.dueBy(time).hasNext();
      default -> anyIsNamed(query);
    };
  }

  private boolean anyIsNamed(KvReader query) {
    for (int i = 0; i < query.count(); i++) {
      // The removal of a hidden key changes its version, and would make EXEC fail.
      if (isDue(query, i) || query.op() == KvOp.WATCH && store.isHidden(query.key(key, i))) {
        return true;
      }
    }
    return false;
  }

  private boolean isDue(KvReader query, int argument) {
    Entry entry = store.find(query.key(key, argument));
    return entry != null && entry.deadline <= time;
  }

  private boolean anyMatches(KvReader query) {
    Glob glob = query.count() == 0 ? null : new Glob(query.copy(0));
    Iterator<Deadlines.Deadline> due = store.dueBy(time);
    for (int i = 0; glob != null && i < MOST_MATCHED && due.hasNext(); i++) {
      if (glob.matches(Databases.name(due.next().key()))) {
        return true;
      }
    }
    return due.hasNext();
  }
}
