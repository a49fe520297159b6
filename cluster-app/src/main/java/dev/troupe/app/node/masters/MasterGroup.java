package dev.troupe.app.node.masters;

import com.typesafe.config.Config;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.membership.RoleGroup;
import dev.troupe.app.node.membership.RoleVoters;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.RaftStatus;
import dev.troupe.replicated.GroupSetup;
import dev.troupe.replicated.ReplicatedGroup;
import dev.troupe.replicated.ReplicatedSettings;
import dev.troupe.shards.StoreNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * This node's member of the group with the journal of the {@code Masters}. Every node that plays
 * GFS is a voter.
 */
public final class MasterGroup implements NodeService.Running {
  /** Of the group, and of its entry among a node's services. */
  public static final String NAME = RoleVoters.MASTERS.group();

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final Directory cluster;
  private final Supplier<Optional<String>> active;
  private RoleGroup voting;
  private ReplicatedGroup group;

  public MasterGroup(
      ActorSystem<?> system,
      NodeSettings settings,
      Directory cluster,
      Supplier<Optional<String>> active) {
    this.active = active;
    this.system = system;
    this.settings = settings;
    this.cluster = cluster;
  }

  /** Whether a node with this complete configuration has a member. */
  public static boolean isOn(Config config) {
    return config.getString("troupe.replicated.group").equals(NAME);
  }

  /** After the store has started, if the node plays it. */
  public MasterGroup start() throws IOException {
    voting = new RoleGroup(system, settings, cluster, RoleVoters.MASTERS);
    group =
        voting.startBy(
            (members, joins) -> {
              ReplicatedSettings own =
                  ReplicatedSettings.of(system)
                      .withMembers(Optional.of(settings.name()), members, joins);
              return ReplicatedGroup.start(system, GroupSetup.of(system, own));
            });
    return this;
  }

  /** The member, once it is started. */
  public ReplicatedGroup member() {
    return group;
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    ServiceStatus status =
        voting.status(
            groups,
            "active",
            "this node has no vote in their group",
            "no node is known to have them");
    Optional<String> told = servesWithoutVote(groups) ? active.get() : Optional.empty();
    return CompletableFuture.completedFuture(
        told.isPresent()
            ? new ServiceStatus(Optional.empty(), status.details().put("active", told.get()))
            : status);
  }

  /** A later node without the store has no vote until the others' files list it, and needs none. */
  private boolean servesWithoutVote(List<RaftStatus> groups) {
    return !settings.roles().contains(StoreNode.ROLE)
        && RoleGroup.find(groups, NAME)
            .filter(own -> own.role() != RaftStatus.RoleName.STOPPED)
            .filter(own -> !own.configuration().isVoter(settings.name()))
            .isPresent();
  }

  @Override
  public List<String> actors() {
    return voting.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("troupe.masters.active", group, of -> of.leadership().term() > 0 ? 1 : 0)
        .description("1 on the node that has the masters")
        .register(registry);
  }

  @Override
  public void close() {
    voting.close();
  }
}
