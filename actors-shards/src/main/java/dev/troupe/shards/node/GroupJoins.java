package dev.troupe.shards.node;

import com.typesafe.config.Config;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.shards.ShardConfiguration;
import dev.troupe.shards.ShardException;
import dev.troupe.shards.protocol.Hosting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Adds groups and spreads them, after the checks that this needs. */
public record GroupJoins(ActorSystem<?> system, StorePart part) {
  /** For a page of small keys, or a session. */
  private static final int ENTRY_MARGIN = 320 << 10;

  private static final Duration CHECK_AGAIN = Duration.ofMillis(100);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(5);
  private static final int CHECKS = 100;

  /** A group needs all its founders. */
  public CompletionStage<ShardConfiguration> join(List<String> names) {
    Configuration now = part.members();
    boolean founds = !part.store().groups().containsAll(names);
    return require(now, founds ? founders(now) : Map.of())
        .thenCompose(able -> part.store().admin().join(names, now.voters()));
  }

  /** In a spread store, those among which the controller will choose. */
  private Map<String, String> founders(Configuration now) {
    Hosting hosting = part.store().hosting();
    return !hosting.spread()
        ? now.members()
        : hosting.nodes().entrySet().stream()
            .filter(one -> one.getValue().takesMembers())
            .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().address()));
  }

  public CompletionStage<Void> spread(int copies) {
    Configuration now = part.members();
    Map<String, String> asked = part.store().hosting().spread() ? Map.of() : now.members();
    return require(now, asked)
        .thenCompose(able -> part.store().admin().spread(copies, now.voters()))
        .thenCompose(spread -> whenHeard(asked.keySet(), CHECKS));
  }

  /** Nodes without a vote have sent their heartbeats for longer than the voters. */
  private CompletionStage<Void> whenHeard(Set<String> voters, int checks) {
    Hosting hosting = part.store().hosting();
    boolean heard =
        hosting.spread()
            && voters.stream()
                .map(name -> hosting.nodes().get(name))
                .allMatch(node -> node == null || node.health() == Hosting.Health.UP);
    if (heard || checks == 0) {
      return CompletableFuture.completedFuture(null);
    }
    Executor later =
        CompletableFuture.delayedExecutor(CHECK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
    return CompletableFuture.runAsync(() -> {}, later)
        .thenCompose(due -> whenHeard(voters, checks - 1));
  }

  private CompletionStage<Void> require(Configuration now, Map<String, String> nodes) {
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
    CompletionStage<Void> able = CompletableFuture.completedFuture(null);
    for (Map.Entry<String, String> node : nodes.entrySet()) {
      able =
          able.thenAcceptBoth(
              answers(node.getValue()), (before, answers) -> requireAnswer(node.getKey(), answers));
    }
    return able;
  }

  private boolean anyRowFitsAnEntry() {
    Config config = system.settings().config();
    KvSettings limits = KvSettings.of(config);
    return RaftSettings.of(config).maxCommandBytes() - ENTRY_MARGIN
        >= (long) limits.maxKeyBytes() + limits.maxValueBytes();
  }

  private CompletionStage<Boolean> answers(String address) {
    var there = StoreReport.reporterAt(system, address);
    return AskPattern.ask(there, StoreReport.Ask::new, ASK_LIMIT, system.scheduler())
        .handle((report, silent) -> report != null);
  }

  private static void requireAnswer(String node, boolean answers) {
    if (!answers) {
      throw new ShardException(node + " does not answer; this change needs all nodes", false);
    }
  }
}
