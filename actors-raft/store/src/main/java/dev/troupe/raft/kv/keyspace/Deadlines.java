package dev.troupe.raft.kv.keyspace;

import dev.troupe.raft.kv.Databases;
import dev.troupe.raft.kv.Slots;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The queue of the keys that expire, and their counts. */
public final class Deadlines {
  public record Deadline(long at, byte[] key) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      int order = Long.compare(at, other.at);
      return order != 0 ? order : Arrays.compareUnsigned(key, other.key);
    }
  }

  /** As many slots as a shard has. */
  private static final int BLOCK = 256;

  private static final int BLOCKS = Slots.COUNT / BLOCK;

  private final TreeSet<Deadline> queue = new TreeSet<>();

  /** By blocks of the store's tables, which tells the databases apart. */
  private final long[] byTable = new long[Databases.COUNT * BLOCKS];

  int size() {
    return queue.size();
  }

  /** Of whole shards. */
  long count(int database, IntPredicate slots) {
    return IntStream.range(0, BLOCKS)
        .filter(block -> slots.test(block * BLOCK))
        .mapToLong(block -> byTable[database * BLOCKS + block])
        .sum();
  }

  /** Null if no key expires. */
  Deadline first() {
    return queue.isEmpty() ? null : queue.first();
  }

  /** Those after one time, up to and with another. */
  Set<Deadline> between(long from, long to) {
    return queue.subSet(after(from), after(Math.max(from, to)));
  }

  Set<Deadline> upTo(long time) {
    return queue.headSet(after(time));
  }

  private static Deadline after(long time) {
    return new Deadline(Math.min(time, Store.NEVER - 1) + 1, new byte[0]);
  }

  /** Either time may be {@link Store#NEVER}. */
  void move(int table, byte[] key, long from, long to) {
    if (from != Store.NEVER) {
      queue.remove(new Deadline(from, key));
      add(table, -1);
    }
    if (to != Store.NEVER) {
      queue.add(new Deadline(to, key));
      add(table, 1);
    }
  }

  private void add(int table, int more) {
    byTable[table / BLOCK] += more;
  }

  void clear() {
    queue.clear();
    Arrays.fill(byTable, 0);
  }

  /** One walk over the queue is much quicker than a search for each key. */
  void clear(int database) {
    queue.removeIf(due -> Databases.of(due.key()) == database);
    for (int block = database * BLOCKS; block < (database + 1) * BLOCKS; block++) {
      add(block * BLOCK, (int) -byTable[block]);
    }
  }
}
