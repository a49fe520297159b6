package dev.troupe.raft.redis;

import dev.troupe.raft.script.ScriptEngine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A store of several groups as clients of Redis Cluster see it: each slot is at one node.
 *
 * @param epoch the number of the configuration
 * @param ranges all slots, in their order; none while this node does not know where they are
 * @param leaderless the number of slots whose group has no leader that this node knows
 */
@InternalApi
public record SlotMap(long epoch, Node self, List<Node> nodes, List<Range> ranges, int leaderless) {

  /** A {@code GroupClient} that is this, too, makes its Redis port part of a cluster. */
  public interface Source {
    /** Empty while the store is one group. Must be quick, and must not block. */
    Optional<SlotMap> slotMap();
  }

  /**
   * A source whose calls heed {@link dev.troupe.raft.kv.keyspace.OfSlots}. Its node tells clients
   * of Redis Cluster of its own slots only, as they add up what all masters say. The map must name
   * each node's {@linkplain RedisServer.Bound#openSlotsPort slots port}. No method may block.
   */
  public interface Divided extends Source {
    /** True if the node seems to be dead. */
    boolean hasFailed(Node node);

    /** True if all nodes that have slots in this map are known to divide them alike. */
    boolean isAgreed(SlotMap map);
  }

  /** A node and the port at which clients of Redis Cluster find it. */
  public record Node(String name, String host, int port) {
    String id() {
      return ScriptEngine.sha1(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Each node is a shard, in the sense of Redis, without replicas. */
    String shardId() {
      return ScriptEngine.sha1(("shard of " + name).getBytes(StandardCharsets.UTF_8));
    }

    String address() {
      return host + ":" + port;
    }
  }

  /** Both ends are included. {@code importing} is where the slots are going at this moment. */
  public record Range(int first, int last, Node node, Optional<Node> importing) {}

  Range rangeOf(int slot) {
    for (Range range : ranges) {
      if (slot <= range.last()) {
        return range;
      }
    }
    throw new IllegalArgumentException("no range has the slot " + slot);
  }

  boolean isOwn(int slot) {
    return rangeOf(slot).node().equals(self);
  }

  /** The nodes that have slots. */
  long masters() {
    return ranges.stream().map(Range::node).distinct().count();
  }

  List<Range> rangesOf(Node node) {
    return ranges.stream().filter(range -> range.node().equals(node)).toList();
  }
}
