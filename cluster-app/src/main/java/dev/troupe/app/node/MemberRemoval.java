package dev.troupe.app.node;

import dev.troupe.app.ops.ClusterView;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.cluster.voters.Handovers.Progress;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** Takes a node out of the cluster: first its services' data, then its votes. */
final class MemberRemoval {
  private static final int OTHERS_TRIES = 10;
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final Raft raft;
  private final Retirement retirement;
  private final Supplier<CompletionStage<ClusterView>> cluster;

  MemberRemoval(
      ActorSystem<?> system,
      Retirement retirement,
      Supplier<CompletionStage<ClusterView>> cluster) {
    this.system = system;
    this.raft = Raft.get(system);
    this.retirement = retirement;
    this.cluster = cluster;
  }

  /** See {@link Retirement#advance}. */
  CompletionStage<Progress> retire(String member) {
    return cluster.get().thenCompose(now -> retirement.advance(member, now));
  }

  /** See {@link Retirement#cancel}. */
  CompletionStage<List<String>> keep(String member) {
    return cluster.get().thenCompose(now -> retirement.cancel(member, now));
  }

  /** Done only when the node may be switched off. */
  CompletionStage<GroupAdmin.Reply> remove(String member, Duration limit) {
    return remove(member, System.nanoTime() + limit.toNanos());
  }

  private CompletionStage<GroupAdmin.Reply> remove(String member, long deadline) {
    return retire(member)
        .thenCompose(
            progress -> {
              Duration left = Duration.ofNanos(deadline - System.nanoTime());
              if (progress.mayLeave()) {
                return removeVotes(member, left.compareTo(PAUSE) > 0 ? left : PAUSE)
                    .thenCompose(reply -> whenNoGroupCountsOn(member, reply, OTHERS_TRIES));
              } else if (progress.has(Handover.State.REFUSED) || left.compareTo(PAUSE) < 0) {
                return CompletableFuture.completedFuture(notRemoved(member, progress));
              }
              return Patterns.after(PAUSE, system, () -> remove(member, deadline));
            });
  }

  /** A group without a member here follows the store by itself, a moment later. */
  private CompletionStage<GroupAdmin.Reply> whenNoGroupCountsOn(
      String member, GroupAdmin.Reply reply, int tries) {
    if (!(reply instanceof GroupAdmin.Done) || !retirement.playsStore(member)) {
      return CompletableFuture.completedFuture(reply);
    } else if (tries == 0) {
      return CompletableFuture.completedFuture(stillVotes(member));
    }
    return cluster
        .get()
        .thenCompose(
            now ->
                VoterHandover.votesInARoleGroup(member, now)
                    ? Patterns.after(
                        PAUSE, system, () -> whenNoGroupCountsOn(member, reply, tries - 1))
                    : CompletableFuture.completedFuture(reply));
  }

  private static GroupAdmin.Reply stillVotes(String member) {
    return new GroupAdmin.Unknown(
        member
            + " has left the store's group, but still votes in another: let it run, and ask again");
  }

  static GroupAdmin.Reply notRemoved(String member, Progress progress) {
    String why = member + " is not removed: " + progress.words();
    if (progress.has(Handover.State.REFUSED)) {
      return new GroupAdmin.Refused(
          progress.hasBegun() ? why + ". --force gives up what only this node has" : why);
    }
    return new GroupAdmin.NotYet(
        progress.hasBegun() ? why + ". The node goes on handing over: ask again" : why);
  }

  /** Whatever data only this node has. */
  CompletionStage<GroupAdmin.Reply> removeVotes(String member, Duration limit) {
    // Not waited for: without it the node's members move once it has been silent for long.
    StoreHandover.ifSpread(system).ifPresent(store -> store.admin().retire(member));
    return raft.status(ASK_LIMIT)
        .thenCompose(
            groups -> {
              Optional<Configuration> store =
                  RoleGroup.find(groups, ClusterView.STORE).map(RaftStatus::configuration);
              Optional<NonVoterList.Entry> nonVoter = retirement.nonVoter(member);
              if (nonVoter.isPresent() && store.filter(it -> !it.isMember(member)).isPresent()) {
                NonVoterList.of(system).remove(nonVoter.get());
                return CompletableFuture.completedFuture(new GroupAdmin.Done(store.get()));
              }
              return raft.removeMember(ClusterView.STORE, member, limit)
                  .thenCompose(reply -> alsoFromOthers(reply, member, OTHERS_TRIES));
            });
  }

  /**
   * The other groups would follow by themselves, but the operator may stop the node at once, and of
   * two voters both are needed for that.
   */
  private CompletionStage<GroupAdmin.Reply> alsoFromOthers(
      GroupAdmin.Reply ofStore, String member, int tries) {
    if (!(ofStore instanceof GroupAdmin.Done)) {
      return CompletableFuture.completedFuture(ofStore);
    }
    if (tries == 0) {
      return CompletableFuture.completedFuture(stillVotes(member));
    }
    return leavesOthers(member)
        .thenCompose(
            left ->
                left
                    ? CompletableFuture.completedFuture(ofStore)
                    : Patterns.after(
                        PAUSE, system, () -> alsoFromOthers(ofStore, member, tries - 1)));
  }

  /**
   * Passes over a group of which no leader is known here: nobody can be asked, as during an
   * upgrade.
   */
  private CompletionStage<Boolean> leavesOthers(String member) {
    return raft.status(ASK_LIMIT)
        .thenCompose(
            all ->
                all.stream()
                    .filter(own -> followsTheStore(own.group()) && own.leader().isPresent())
                    .map(
                        own ->
                            raft.removeMember(own.group(), member, ASK_LIMIT)
                                .handle((reply, late) -> reply instanceof GroupAdmin.Done))
                    .reduce(
                        CompletableFuture.completedFuture(true),
                        (some, one) -> some.thenCombine(one, Boolean::logicalAnd)));
  }

  /** An application's own groups keep their members, and the controller moves spread ones. */
  private boolean followsTheStore(String group) {
    return RoleVoters.keep(group)
        || (!group.equals(ClusterView.STORE)
            && StoreNode.ifStarted(system)
                .filter(own -> own.client().groups().contains(group))
                .filter(own -> !own.client().hosting().groups().containsKey(group))
                .isPresent());
  }
}
