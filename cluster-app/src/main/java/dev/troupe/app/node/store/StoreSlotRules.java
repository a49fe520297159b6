package dev.troupe.app.node.store;

import dev.troupe.shards.Shards;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Which node answers clients of Redis Cluster for each shard. Every node has all keys, so this
 * depends on neither leaders nor groups: an election or a moving shard must not make a client's
 * SCAN or its sum over the masters miss keys.
 */
final class StoreSlotRules {
  private StoreSlotRules() {}

  /**
   * The node of each shard; empty if no voter serves. The voters have equal parts, and those that
   * serve share the part of one that does not.
   *
   * @param voters in the order of their names
   */
  static List<String> owners(List<String> voters, Set<String> serving) {
    return IntStream.range(0, Shards.COUNT)
        .boxed()
        .flatMap(
            shard ->
                candidates(shard, voters.size())
                    .mapToObj(voters::get)
                    .filter(serving::contains)
                    .limit(1))
        .toList();
  }

  /**
   * The order is the same on all nodes, whomever they take for dead. So a redirection always leads
   * to an earlier candidate, and never in a circle.
   */
  private static IntStream candidates(int shard, int voters) {
    if (voters < 2) {
      return IntStream.range(0, voters);
    }
    int others = voters - 1;
    int piece = shard * voters * others / Shards.COUNT;
    int home = piece / others;
    return IntStream.concat(
        IntStream.of(home),
        IntStream.range(0, others).map(i -> (home + 1 + (piece + i) % others) % voters));
  }
}
