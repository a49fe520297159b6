package dev.troupe.shards.node;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.shards.ShardedStore;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/** What a node has of the store: members, or a way to the voters. No method blocks. */
public sealed interface StorePart permits StoreMembers, StoreForwarding {
  ShardedStore store();

  /** Of the first group; none until they are known. */
  Configuration members();

  /** A new node is not ready before it knows which commands it may serve. */
  static Optional<String> problemOfVersion(ActorSystem<?> system) {
    return ClusterVersion.get(system).isKnown()
        ? Optional.empty()
        : Optional.of("the other members have not told their versions yet");
  }

  /** Why this node cannot serve all commands now. */
  Optional<String> problem();

  /** How far a group has come that is still loading, here or at its leader. */
  Optional<String> loading();

  /** A member that is still moving to this node serves nobody, and nobody waits for it. */
  static Optional<String> loading(Stream<RaftStatus> members) {
    return members
        .filter(one -> one.role() != RaftStatus.RoleName.LEARNER)
        .flatMap(one -> one.whyLoading().stream())
        .findFirst();
  }

  /** The name of its own actor below {@code /system}. */
  String actor();

  /** This node's member of the first group, as it stood at the last check. */
  default Optional<RaftStatus> member() {
    return Optional.empty();
  }

  /** Takes the status of all this node's members. */
  default void check(List<RaftStatus> all) {}
}
