package dev.troupe.shards;

import com.typesafe.config.Config;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.kv.KvSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adds groups on the voters of the first one, after the checks that this needs. */
record GroupJoins(Config config, StoreHost host, StorePart part) {
  /** For a page of small keys, or a session. */
  private static final int ENTRY_MARGIN = 320 << 10;

  /**
   * All nodes found a new group, and one of an earlier version would apply the join differently.
   */
  CompletionStage<ShardConfiguration> join(List<String> names) {
    Configuration now = part.members();
    if (now.isEmpty() || now.isJoint()) {
      return CompletableFuture.failedFuture(
          new ShardException("the store's members are not settled", false));
    }
    if (!anyRowFitsAnEntry()) {
      return CompletableFuture.failedFuture(
          new ShardException(
              "troupe.raft.max-command-bytes must be 320 KiB above the largest key and value, so that shards can move",
              true));
    }
    boolean founds = !part.store().groups().containsAll(names);
    CompletionStage<Void> able = CompletableFuture.completedFuture(null);
    for (Map.Entry<String, String> member :
        (founds ? now.members() : Map.<String, String>of()).entrySet()) {
      able =
          able.thenAcceptBoth(
              host.askVersion(member.getValue()),
              (before, version) -> requireAble(member.getKey(), version));
    }
    return able.thenCompose(all -> part.store().admin().join(names, now.voters()));
  }

  private boolean anyRowFitsAnEntry() {
    KvSettings limits = KvSettings.of(config);
    return RaftSettings.of(config).maxCommandBytes() - ENTRY_MARGIN
        >= (long) limits.maxKeyBytes() + limits.maxValueBytes();
  }

  private static void requireAble(String member, Optional<StoreVersion> version) {
    if (version.isEmpty()) {
      throw new ShardException(member + " does not answer; a new group needs all nodes", false);
    } else if (!version.get().sharding()) {
      throw new ShardException(member + " runs a version without shards: upgrade it first", true);
    }
  }
}
