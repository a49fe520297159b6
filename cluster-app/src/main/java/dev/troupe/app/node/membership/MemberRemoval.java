package dev.troupe.app.node.membership;

import dev.troupe.app.node.store.StoreHandover;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.GroupVotes;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.cluster.voters.Handovers.Progress;
import dev.troupe.cluster.voters.Procedure;
import dev.troupe.cluster.voters.Procedure.Step;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Takes a node out of the cluster: first its services' data, then its votes. */
public final class MemberRemoval {
  private static final Duration OTHERS_LIMIT = Duration.ofSeconds(7);
  private static final Duration MIN_LIMIT = Duration.ofMillis(300);
  private static final Duration ASK_LIMIT = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final Raft raft;
  private final Retirement retirement;
  private final Supplier<CompletionStage<ClusterView>> cluster;

  public MemberRemoval(
      ActorSystem<?> system,
      Retirement retirement,
      Supplier<CompletionStage<ClusterView>> cluster) {
    this.system = system;
    this.raft = Raft.get(system);
    this.retirement = retirement;
    this.cluster = cluster;
  }

  /** Replaces members by the same means. */
  public MemberReplacement replacement() {
    return new MemberReplacement(system, this, retirement, cluster);
  }

  /** See {@link Retirement#advance}. */
  public CompletionStage<Progress> retire(String member) {
    return cluster.get().thenCompose(now -> retirement.advance(member, now));
  }

  /** See {@link Retirement#cancel}. */
  public CompletionStage<List<String>> keep(String member) {
    return cluster.get().thenCompose(now -> retirement.cancel(member, now));
  }

  /** Done only when the node may be switched off. */
  public CompletionStage<GroupAdmin.Reply> remove(String member, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    AtomicReference<Progress> last = new AtomicReference<>(new Progress(Map.of()));
    return new Procedure<>(system, () -> retire(member), limit)
        .attempt(List.of(Step.of(now -> last.updateAndGet(before -> now).summary())))
        .thenCompose(
            data ->
                data.state() == Handover.State.DONE
                    ? removeVotes(
                        member,
                        Duration.ofNanos(
                            Math.max(deadline - System.nanoTime(), MIN_LIMIT.toNanos())))
                    : CompletableFuture.completedFuture(notRemoved(member, last.get())))
        .thenCompose(reply -> after(reply, member, cluster, Step.of(now -> hasLeft(member, now))));
  }

  /** A group without a member here follows the store by itself, a moment later. */
  private Handover hasLeft(String member, ClusterView now) {
    return Handover.firstObstacle(
        VoterHandover.roleGroupsOf(member, now)
            .filter(it -> retirement.playsStore(member))
            .map(it -> Handover.waiting(it.group())));
  }

  /** Takes a step for the other groups, once the store's has let the node go. */
  private <S> CompletionStage<GroupAdmin.Reply> after(
      GroupAdmin.Reply ofStore, String member, Supplier<CompletionStage<S>> check, Step<S> step) {
    String stillVotes =
        " has left the store's group, but still votes in another: let it run, and ask again";
    return new Procedure<>(system, check, OTHERS_LIMIT)
        .attempt(ofStore instanceof GroupAdmin.Done ? List.of(step) : List.of())
        .thenApply(
            left ->
                left.equals(Handover.DONE) ? ofStore : new GroupAdmin.Unknown(member + stillVotes));
  }

  public static GroupAdmin.Reply notRemoved(String member, Progress progress) {
    String why = member + " is not removed: " + progress.words();
    if (progress.has(Handover.State.REFUSED)) {
      return new GroupAdmin.Refused(
          progress.hasBegun() ? why + ". --force gives up what only this node has" : why);
    }
    return new GroupAdmin.NotYet(
        progress.hasBegun() ? why + ". The node goes on handing over: ask again" : why);
  }

  /** Whatever data only this node has. */
  public CompletionStage<GroupAdmin.Reply> removeVotes(String member, Duration limit) {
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
                  .thenCompose(
                      reply ->
                          after(
                              reply,
                              member,
                              () -> raft.status(ASK_LIMIT),
                              all -> leaveOthers(member, all)));
            });
  }

  /**
   * The other groups would follow by themselves, but the operator may stop the node at once, and of
   * two voters both are needed for that. A group without a known leader cannot be asked.
   */
  private CompletionStage<Handover> leaveOthers(String member, List<RaftStatus> all) {
    return GroupVotes.changeEach(
        all.stream()
            .filter(own -> followsTheStore(own.group()) && own.leader().isPresent())
            .map(RaftStatus::group)
            .toList(),
        group -> raft.removeMember(group, member, ASK_LIMIT));
  }

  /** An application's own groups keep their members, and the controller moves spread ones. */
  boolean followsTheStore(String group) {
    return RoleVoters.keep(group)
        || (!group.equals(ClusterView.STORE)
            && StoreNode.ifStarted(system)
                .filter(own -> own.client().groups().contains(group))
                .filter(own -> !own.client().hosting().groups().containsKey(group))
                .isPresent());
  }
}
