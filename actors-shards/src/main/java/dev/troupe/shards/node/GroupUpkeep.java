package dev.troupe.shards.node;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.transport.MemberAddresses;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Gives the controller the members of the first group. Until the store is spread it does so for the
 * further groups too, and spreads their leaders.
 */
final class GroupUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(GroupUpkeep.class);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Raft raft;
  private final String self;
  private final MemberAddresses addresses;
  private final ShardedStore store;
  private final LeaderSpreading spreading;
  private final Set<String> changing = ConcurrentHashMap.newKeySet();

  GroupUpkeep(Raft raft, String self, MemberAddresses addresses, ShardedStore store) {
    this.raft = raft;
    this.self = self;
    this.addresses = addresses;
    this.store = store;
    this.spreading = new LeaderSpreading(self);
  }

  synchronized void step(RaftStatus first, List<RaftStatus> others) {
    others.forEach(own -> follow(first, own));
    if (store.hosting().spread() || !store.known().setup.settings().spreadLeaders()) {
      return;
    }
    List<String> joined = store.placement().latest().groups();
    List<RaftStatus> own =
        Stream.concat(Stream.of(first), others.stream())
            .filter(one -> joined.contains(one.group()))
            .toList();
    spreading
        .next(own, own.stream().map(RaftStatus::leader).toList(), System.nanoTime())
        .ifPresent(
            next ->
                change(
                    next.group(),
                    "the lead to " + next.to(),
                    () -> raft.transferLeadership(next.group(), Optional.of(next.to()), LIMIT)));
  }

  /**
   * The first group's leader knows its members best; where it has no say, this group's leader acts.
   */
  private void follow(RaftStatus first, RaftStatus own) {
    Configuration wanted = first.configuration();
    Configuration now = own.configuration();
    boolean decides =
        first
            .leader()
            .map(name -> now.isVoter(name) ? name.equals(self) : own.role() == RoleName.LEADER)
            .orElse(false);
    boolean settled =
        Stream.of(wanted, now)
            .noneMatch(one -> one.isEmpty() || one.isJoint() || addresses.hasMoved(one.members()));
    if (decides && settled && own.leader().isPresent() && !now.voters().equals(wanted.voters())) {
      Map<String, String> learners = new TreeMap<>(wanted.learners());
      learners.keySet().retainAll(now.members().keySet());
      change(
          own.group(),
          "voters " + wanted.voters(),
          () -> unlessSpread(own.group(), wanted.voters(), learners));
    }
  }

  /** A node that has just started may not have heard yet that the store is spread. */
  private CompletionStage<GroupAdmin.Reply> unlessSpread(
      String group, Map<String, String> voters, Map<String, String> learners) {
    CompletionStage<Boolean> follows =
        group.equals(Shards.CONTROLLER)
            ? CompletableFuture.completedFuture(true)
            : store.admin().hosting().thenApply(hosting -> !hosting.spread());
    return follows.thenCompose(
        yes ->
            yes
                ? raft.changeMembers(group, voters, learners, LIMIT)
                : CompletableFuture.completedFuture(new GroupAdmin.Refused("the store is spread")));
  }

  private void change(
      String group, String what, Supplier<CompletionStage<GroupAdmin.Reply>> change) {
    if (changing.add(group)) {
      change
          .get()
          .whenComplete(
              (reply, failure) -> {
                LOG.atLevel(reply instanceof GroupAdmin.Refused ? Level.DEBUG : Level.INFO)
                    .log(
                        "{} for the group {}: {}",
                        what,
                        group,
                        failure == null ? reply : failure.toString());
                changing.remove(group);
              });
    }
  }
}
