package dev.troupe.shards.node;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import java.util.List;
import java.util.SortedMap;

/** What a program that manages the voters itself gives to {@code StoreNode.start}. */
public interface StoreHost {

  /** The store's role in the cluster's directory. */
  String ROLE = "store";

  /**
   * The addresses of the store's first voters, by name. A node that is not among them has no vote.
   */
  SortedMap<String, String> firstVoters();

  /** Where the settings have these and any further nodes. */
  SortedMap<String, String> addresses();

  /** Whether this node waits to be added to a store that exists. */
  boolean joins();

  /** Starts this node's member of the first group. */
  default GroupClient startFirst(Raft raft, GroupSpec spec) {
    return raft.start(spec);
  }

  /** Is told which further groups have the voters of the first, twice a second. */
  default void onFurtherGroups(List<String> groups) {}

  /** Is told how each of this node's members of the store stands, twice a second. */
  default void onStatus(RaftStatus member) {}

  /** True once this node has left the store, which its clients are then told. Must be quick. */
  default boolean isRemoved() {
    return false;
  }
}
