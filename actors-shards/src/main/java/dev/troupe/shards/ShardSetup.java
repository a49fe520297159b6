package dev.troupe.shards;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvUsage;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What a node gives to its part of the store.
 *
 * @param usage is told what all its groups hold
 * @param founders by group, the first members: at least of {@link Shards#FIRST_GROUP}, and best of
 *     all that {@code members} has started before, which then recover side by side
 */
public record ShardSetup(
    ShardSettings settings,
    RaftClock clock,
    RandomGenerator random,
    KvUsage usage,
    Map<String, Map<String, String>> founders,
    Members members) {

  /** Starts this node's members. */
  public interface Members {
    /** Called once for each group. A node that is no founder has to wait until it is added. */
    GroupClient start(String group, Map<String, String> founders, Supplier<StateMachine> machine);
  }
}
