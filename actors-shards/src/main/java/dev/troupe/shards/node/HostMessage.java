package dev.troupe.shards.node;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.raft.kv.KvUsage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How the nodes learn of groups that live elsewhere. Each sends a heartbeat to every voter, and
 * gets what that voter has heard of all. Leaders and addresses are hints: Raft's terms refuse what
 * follows from a wrong one.
 */
public sealed interface HostMessage extends GroupHost.Command, KryoMessage {

  /**
   * How a node stands.
   *
   * @param votes it was started as a voter
   * @param known the version of the controller's state that the node has
   * @param leads the terms of the groups that it leads
   */
  @Growing
  record Heartbeat(
      String name,
      String address,
      boolean votes,
      boolean offers,
      long known,
      SortedMap<String, Long> leads,
      Usage usage)
      implements HostMessage {}

  /**
   * What a voter has heard lately.
   *
   * @param usage empty until the store is spread
   * @param state a {@code ControllerState} as {@code Wire} writes it; only from the controller's
   *     leader, and only if it is news
   */
  @Growing
  record View(
      String voter,
      SortedMap<String, String> addresses,
      SortedMap<String, Leader> leaders,
      Optional<Usage> usage,
      Optional<byte[]> state)
      implements HostMessage {}

  record Leader(String name, long term) implements KryoMessage {
    Leader later(Leader other) {
      return other.term > term ? other : this;
    }
  }

  /**
   * What one node holds, or the fullest of several.
   *
   * @param expiring a zero for each shard, because the oldest program beside this one needs that
   *     many
   */
  @Growing
  record Usage(KvUsage.Figures figures, List<Long> expiring) implements KryoMessage {
    Usage and(Usage other) {
      return other.space() < space() ? other : this;
    }

    private long space() {
      return figures.maxBytes() - figures.bytes();
    }
  }
}
