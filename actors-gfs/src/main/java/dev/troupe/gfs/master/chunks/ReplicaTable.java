package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.protocol.ReplicaReport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Records which chunkservers have reported a replica of each chunk (§2.6.2), in about 17 bytes a
 * chunk.
 *
 * <p>Whole replicas of one version share the length that was reported last. Each of them has all
 * that was acknowledged until then, which is all that the master concludes from it.
 *
 * <p>There is no list of a chunkserver's replicas. One that is dropped counts no more at once, and
 * {@link #purge} finds its chunks by going through the table.
 */
final class ReplicaTable {
  private static final Comparator<Server> BY_NAME = Comparator.comparing(Server::node);

  private final Map<Long, ReplicaPage> pages = new HashMap<>();
  private final TreeSet<Long> keys = new TreeSet<>();

  /** By number; null for one that was dropped. 0 is no number. */
  private final List<Server> servers = new ArrayList<>();

  /** Numbers go from dropped to purging to free: only then no row has them. */
  private final List<Integer> dropped = new ArrayList<>();

  private final List<Integer> purging = new ArrayList<>();
  private final ArrayDeque<Integer> free = new ArrayDeque<>();
  private long purgedKey = Long.MIN_VALUE;

  ReplicaTable() {
    servers.add(null);
  }

  boolean hasNumberLeft() {
    return !free.isEmpty() || servers.size() <= ReplicaPage.MAX_NUMBER;
  }

  /** Gives a chunkserver its number. */
  int enter(Server server) {
    if (free.isEmpty()) {
      servers.add(server);
      return servers.size() - 1;
    }
    int number = free.remove();
    servers.set(number, server);
    return number;
  }

  void drop(int number) {
    servers.set(number, null);
    dropped.add(number);
  }

  /** Null if the chunkserver has reported none. */
  ReplicaReport get(int number, long handle) {
    ReplicaPage page = pages.get(key(handle));
    int row = page == null ? -1 : page.find(low(handle), number);
    return row < 0 ? null : page.report(row, handle);
  }

  /**
   * Versions only grow, so a report of a lower one is late, and changes nothing.
   *
   * @return whether the chunkserver had no replica of the chunk before
   */
  boolean put(int number, ReplicaReport replica) {
    long key = key(replica.handle());
    ReplicaPage page = pages.get(key);
    if (page == null) {
      page = new ReplicaPage();
      pages.put(key, page);
      keys.add(key);
    }
    int row = page.find(low(replica.handle()), number);
    if (row >= 0) {
      if (replica.version() < page.version(row)) {
        return false;
      }
      page.remove(row, number);
    }
    page.add(low(replica.handle()), number, replica);
    return row < 0;
  }

  /** Null if there was none. */
  ReplicaReport remove(int number, long handle) {
    ReplicaReport replica = get(number, handle);
    if (replica != null) {
      ReplicaPage page = pages.get(key(handle));
      page.remove(page.find(low(handle), number), number);
      forgetIfEmpty(key(handle), page);
    }
    return replica;
  }

  private void forgetIfEmpty(long key, ReplicaPage page) {
    if (page.size() == 0) {
      pages.remove(key);
      keys.remove(key);
    }
  }

  /** The registered chunkservers that have this version of a chunk or a higher one, by name. */
  List<Server> holders(long handle, long minVersion) {
    List<Server> holders = new ArrayList<>(ReplicaPage.SLOTS);
    ReplicaPage page = pages.get(key(handle));
    if (page == null) {
      return holders;
    }
    for (int row = page.first(low(handle)); page.isOf(row, low(handle)); row++) {
      for (int slot = 0; slot < ReplicaPage.SLOTS; slot++) {
        Server server = servers.get(page.server(row, slot));
        if (server != null && server.registered && page.version(row) >= minVersion) {
          holders.add(server);
        }
      }
    }
    holders.sort(BY_NAME);
    return holders;
  }

  /** The next handles that have replicas, in order; fewer than asked for only at the end. */
  List<Long> handlesAfter(long after, int max) {
    List<Long> handles = new ArrayList<>();
    long last = after;
    for (long key : keys.tailSet(key(after), true)) {
      ReplicaPage page = pages.get(key);
      for (int row = 0; row < page.size(); row++) {
        long handle = handle(key, page.low(row));
        if (handles.size() == max) {
          return handles;
        } else if (handle > last) {
          handles.add(handle);
          last = handle;
        }
      }
    }
    return handles;
  }

  /**
   * Goes on with taking dropped chunkservers out of the table.
   *
   * @param maxPages to go through
   * @param lostOne is told the handle of each chunk that they had
   */
  void purge(int maxPages, LongConsumer lostOne) {
    if (purging.isEmpty()) {
      purging.addAll(dropped);
      dropped.clear();
      purgedKey = Long.MIN_VALUE;
    }
    for (int i = 0; i < maxPages && !purging.isEmpty(); i++) {
      Long key = keys.higher(purgedKey);
      if (key == null) {
        free.addAll(purging);
        purging.clear();
      } else {
        purgePage(key, lostOne);
        purgedKey = key;
      }
    }
  }

  private void purgePage(long key, LongConsumer lostOne) {
    ReplicaPage page = pages.get(key);
    for (int row = page.size() - 1; row >= 0; row--) {
      int rows = page.size();
      for (int slot = 0; slot < ReplicaPage.SLOTS && page.size() == rows; slot++) {
        int number = page.server(row, slot);
        if (number != 0 && servers.get(number) == null) {
          lostOne.accept(handle(key, page.low(row)));
          page.remove(row, number);
        }
      }
    }
    forgetIfEmpty(key, page);
  }

  private static long key(long handle) {
    return handle >> ReplicaPage.SHIFT;
  }

  private static int low(long handle) {
    return (int) (handle & (ReplicaPage.HANDLES - 1));
  }

  private static long handle(long key, int low) {
    return key << ReplicaPage.SHIFT | low;
  }
}
