package dev.troupe.raft.redis;

import dev.troupe.raft.script.ScriptEngine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A store of several groups as clients of Redis Cluster see it: a slot is at the node that leads
 * its group.
 *
 * @param epoch the number of the configuration
 * @param ranges all slots, in their order
 * @param leaderless the number of slots whose group has no leader that this node knows
 */
public record SlotMap(long epoch, Node self, List<Node> nodes, List<Range> ranges, int leaderless) {

  /** A {@link GroupClient} that is this, too, makes its Redis port part of a cluster. */
  public interface Source {
    /** Empty while the store is one group. Must be quick, and must not block. */
    Optional<SlotMap> slotMap();
  }

  /** A node and its Redis port. */
  public record Node(String name, String host, int port) {
    String id() {
      return ScriptEngine.sha1(name.getBytes(StandardCharsets.UTF_8));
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

  List<Range> rangesOf(Node node) {
    return ranges.stream().filter(range -> range.node().equals(node)).toList();
  }
}
