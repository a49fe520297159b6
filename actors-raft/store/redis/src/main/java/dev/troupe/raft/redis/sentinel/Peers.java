package dev.troupe.raft.redis.sentinel;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The store's nodes, as a {@link Sentinel} reaches them. No method blocks. */
public interface Peers {
  /** Where clients find a node; {@code sentinelPort} is 0 if it has none. */
  record Node(String name, String host, int port, int sentinelPort) {}

  /** The name of this node. */
  String self();

  /** The voters of the first group. */
  Set<String> voters();

  /** The leader of the first group, as far as this node knows; it may be dead. */
  Optional<String> leader();

  /**
   * Asks a node where it listens. The answer comes on any thread, or never.
   *
   * @param forClients clients are about to be sent there: see {@link Sentinel#expectClients}
   */
  void ask(String name, boolean forClients, Consumer<Node> answer);
}
