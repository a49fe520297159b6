package dev.troupe.app.node.services;

import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.membership.RoleGroup;
import dev.troupe.app.node.membership.RoleVoters;
import dev.troupe.cluster.NodeExtensionId;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import dev.troupe.shards.StoreNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.slf4j.LoggerFactory;

/** This voter's member of the group with the list of users. It starts with the first user. */
final class UserGroup implements Extension, NodeService.Running {
  private static final ExtensionId<UserGroup> ID = new NodeExtensionId<>(UserGroup::new);

  private final ActorSystem<?> system;
  private final CompletableFuture<NodeContext> node = new CompletableFuture<>();
  private volatile Optional<RoleGroup> voting = Optional.empty();

  private UserGroup(ActorSystem<?> system) {
    this.system = system;
  }

  static UserGroup of(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Call it after the store has started, whose log names the voters. */
  void allow(NodeContext started) {
    node.complete(started);
  }

  CompletableFuture<RaftRef> start(RaftBehavior<?> behavior) {
    return node.thenApplyAsync(
        here -> start(here, behavior), system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  private RaftRef start(NodeContext here, RaftBehavior<?> behavior) {
    try {
      RoleGroup group = new RoleGroup(system, here.settings(), here.cluster(), RoleVoters.USERS);
      voting = Optional.of(group);
      return behavior.connect(system, group.start(behavior.stateMachine(system)));
    } catch (IOException | RuntimeException e) {
      LoggerFactory.getLogger(UserGroup.class).error("cannot start the users' group", e);
      throw new IllegalStateException(e);
    }
  }

  /** Whether these statuses include its member's. */
  boolean isAmong(List<RaftStatus> groups) {
    return voting.isPresent() && RoleGroup.find(groups, RoleVoters.USERS.group()).isPresent();
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status =
        voting
            .orElseThrow()
            .status(
                groups,
                "leader",
                "this node has no vote in their group",
                "they cannot be changed; start a majority of the voters");

    return CompletableFuture.completedFuture(
        needsNoVote(groups) ? new ServiceStatus(Optional.empty(), status.details()) : status);
  }

  /** A later node without the store is in the group only once the others' files list it. */
  private boolean needsNoVote(List<RaftStatus> groups) {
    RaftStatus own = RoleGroup.find(groups, RoleVoters.USERS.group()).orElseThrow();
    return !node.join().settings().roles().contains(StoreNode.ROLE)
        && own.role() != RaftStatus.RoleName.STOPPED
        && (own.term() == 0 || !own.configuration().isVoter(own.member()));
  }

  @Override
  public void close() {
    voting.ifPresent(RoleGroup::close);
  }
}
