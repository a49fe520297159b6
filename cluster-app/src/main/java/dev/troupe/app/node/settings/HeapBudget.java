package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;

/**
 * How the services of a node share its heap. Each has what it needs by its own settings; the rest
 * is the store's: a part for keys and values, and one for each kind of thing that waits. What an
 * operator has set stays as it is.
 *
 * @param heap the greatest that the JVM may make it
 * @param services what the services beside the store need
 * @param state what the store's keys and values may take
 * @param waiting what commands and replies may take, commands in Raft, and Raft's logs, each
 */
public record HeapBudget(long heap, long services, long state, long waiting) {

  private static final String STATE = "troupe.kv.max-bytes";
  private static final String IN_FLIGHT = "troupe.redis.max-bytes-in-flight";
  private static final String LOGS = "troupe.raft.node.log-bytes";
  private static final List<String> IN_RAFT =
      List.of("troupe.raft.node.max-uncommitted-bytes", LOGS);
  private static final String ORIGIN = "the node's heap budget";

  /** What waits, in three kinds, and as much again for what nobody counts. */
  private static final int PARTS = 4;

  /**
   * The one of a node with these settings.
   *
   * @param services of {@code NodeService.heapBytes}, all together
   */
  public static HeapBudget of(Config config, long services, long heap) {
    long left = Math.max(heap - services, heap / 4);
    // A quarter of the heap, as if the node played nothing else, where that leaves two more: so a
    // store that was filled when nodes did not still has room.
    long state = isOpen(config, STATE) ? Math.min(heap / 4, left / 3) : config.getBytes(STATE);
    long waiting = Math.max(left - state, heap / 8) / PARTS;
    return new HeapBudget(heap, services, state, waiting);
  }

  /**
   * Gives services so much of the spare part. The three others shrink if it is too small, by two
   * thirds at most. Then the keys give up to half of theirs, if that makes it all fit.
   */
  public HeapBudget lend(long bytes) {
    long lacking = Math.max(0, bytes - waiting);
    long each = Math.max(waiting / 3, waiting + Math.floorDiv(-lacking, PARTS - 1));
    long excess = services + bytes + state + (PARTS - 1) * each - heap;
    long ofKeys = excess > 0 && excess <= state / 2 ? excess : 0;
    return new HeapBudget(heap, services + bytes, state - ofKeys, each);
  }

  /** The settings with those parts that no operator has set. */
  public Config in(Config config) {
    Config all = set(config, STATE, state);
    all = set(all, IN_FLIGHT, Math.min(waiting, all.getBytes(IN_FLIGHT)));
    for (String key : IN_RAFT) {
      all = set(all, key, waiting);
    }
    return all;
  }

  /**
   * How many bytes more than the heap has may come to be in use; 0 or less if all fits.
   *
   * @param complete of {@link #in}
   */
  public long missing(Config complete) {
    long sum = services + complete.getBytes(STATE);
    sum += Math.min(complete.getBytes(IN_FLIGHT), heap / 4); // more never counts
    for (String key : IN_RAFT) {
      sum += complete.getBytes(key);
    }
    return sum - heap;
  }

  /**
   * What Raft's logs may take beyond their setting, with this budget of the services in use. They
   * alone borrow, as they can give it back: by a snapshot.
   *
   * @param complete of {@link #in}, with the budget of all services
   */
  long moreForLogs(Config complete) {
    boolean chosenHere = complete.getValue(LOGS).origin().description().equals(ORIGIN);
    return chosenHere ? Math.max(0, waiting - complete.getBytes(LOGS)) : 0;
  }

  private static Config set(Config config, String key, long bytes) {
    return isOpen(config, key)
        ? config.withValue(key, ConfigValueFactory.fromAnyRef(bytes, ORIGIN))
        : config;
  }

  /** True if the setting is the default, whoever says so. */
  private static boolean isOpen(Config config, String key) {
    return config.getValue(key).equals(ConfigFactory.defaultReference().getValue(key));
  }
}
