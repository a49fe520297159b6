package dev.troupe.app.node.membership;

import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.store.Relocation;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.StateMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * This node's member of a group in which all nodes with one role vote. It founds or joins the
 * group, and keeps the voters and their addresses in step with the cluster, by {@link RoleVoters}.
 * A node's status has it among the services, as scripts take each of its {@code groups} for the
 * store.
 */
public final class RoleGroup implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RoleGroup.class);
  private static final Duration CHANGE_LIMIT = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final Directory cluster;
  private final RoleVoters voters;
  private final Relocation relocation;
  private final SortedMap<String, String> first;
  private final boolean joins;
  private final AtomicBoolean changing = new AtomicBoolean();
  private volatile Optional<RaftStatus> last = Optional.empty();
  private Cancellable looking;

  /** Call it after the store has started, if the node plays it. */
  public RoleGroup(
      ActorSystem<?> system, NodeSettings settings, Directory cluster, RoleVoters voters)
      throws IOException {
    this.system = system;
    this.settings = settings;
    this.cluster = cluster;
    this.voters = voters;
    this.relocation = new Relocation(system, settings);
    this.first = voters.first(settings, Raft.get(system));
    this.joins = first.put(settings.name(), settings.self().address()) == null;
  }

  /** Starts the member with a state machine in the heap. */
  public GroupClient start(Supplier<StateMachine> machine) {
    return startBy(
        (members, joining) ->
            Raft.get(system)
                .start(
                    new GroupSpec(voters.group(), settings.name(), members, machine)
                        .withJoins(joining)));
  }

  /**
   * Lets another one start the member.
   *
   * @param member is given the members of its {@link GroupSpec}, and whether it joins
   */
  public <T> T startBy(BiFunction<SortedMap<String, String>, Boolean, T> member) {
    T started = member.apply(first, joins);
    looking = Raft.get(system).followStatus(this::follow);
    return started;
  }

  private void follow(List<RaftStatus> groups) {
    RaftStatus own = own(groups);
    relocation.step(own);
    Optional<SortedMap<String, String>> wanted =
        voters.next(settings, own, find(groups, ClusterView.STORE), cluster.nodes());
    if (wanted.isPresent() && changing.compareAndSet(false, true)) {
      Raft.get(system)
          .changeMembers(voters.group(), wanted.get(), Map.of(), CHANGE_LIMIT)
          .whenComplete(
              (reply, failure) -> {
                // A refused change is asked for again twice a second.
                LOG.atLevel(reply instanceof GroupAdmin.Refused ? Level.DEBUG : Level.INFO)
                    .log(
                        "voters {} for the group {}: {}",
                        wanted.get(),
                        voters.group(),
                        failure == null ? reply : failure.toString());
                changing.set(false);
              });
    }
  }

  private RaftStatus own(List<RaftStatus> groups) {
    last = find(groups, voters.group());
    return find(groups, voters.group()).orElseThrow();
  }

  public static Optional<RaftStatus> find(List<RaftStatus> groups, String name) {
    return groups.stream().filter(member -> member.group().equals(name)).findFirst();
  }

  /** How the member stood half a second ago at most; empty right after its start. */
  public Optional<RaftStatus> last() {
    return last;
  }

  /**
   * Whether the member can serve, and its term, log and voters as details.
   *
   * @param leaderKey the detail that names the leader
   * @param withoutVote the problem of a node that does not count in the group
   * @param withoutLeader the problem of one that knows no leader
   */
  public ServiceStatus status(
      List<RaftStatus> groups, String leaderKey, String withoutVote, String withoutLeader) {
    RaftStatus own = own(groups);
    ServiceStatus status;
    if (own.role() == RaftStatus.RoleName.STOPPED) {
      status = ServiceStatus.unready("its member has stopped for good; the node's log says why");
    } else if (own.loading().isPresent()) {
      status = ServiceStatus.loading(own.whyLoading().orElseThrow());
    } else if (own.term() > 0
        && (!own.configuration().isVoter(settings.name()) || own.hasUnknownStorage())) {
      status = ServiceStatus.unready(withoutVote);
    } else {
      status =
          own.leader().isPresent() ? ServiceStatus.ready() : ServiceStatus.unready(withoutLeader);
    }
    status
        .details()
        .put(leaderKey, own.leader().orElse(null))
        .put("term", own.term())
        .put("commit", own.commit())
        .put("applied", own.applied());
    ConfigurationJson.put(status.details(), own.configuration());
    return status;
  }

  /** The actors below {@code /system} without which the member serves nobody. */
  public List<String> actors() {
    return Raft.get(system).actorNames(voters.group());
  }

  @Override
  public void close() {
    if (looking != null) {
      looking.cancel();
    }
  }
}
