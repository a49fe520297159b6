package dev.troupe.shards.node;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.ShardedStore;
import dev.troupe.shards.Shards;
import dev.troupe.shards.router.Groups;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The store on a node without a vote. It has the router and the Raft clients of a voter, and sends
 * its calls straight to the groups' leaders. It asks the voters what members of the first group and
 * of the controller would know; its {@link GroupHost} follows the other groups.
 */
public final class StoreForwarding implements StorePart {
  private static final String NAME = "store-forwarding";

  /** A failover takes this much longer here than at a voter, at most. */
  private static final Duration ASK_AGAIN = Duration.ofMillis(200);

  private final ClusterNode node;
  private final StoreHost host;
  private final Raft raft;
  private final ShardSetup setup;
  private final ShardedStore store;
  private volatile Configuration members = Configuration.NONE;
  private volatile Optional<String> problem = new VoterReports().problem(Stream.of());
  private volatile Optional<String> loadingHere = Optional.empty();
  private volatile Optional<String> loadingAtLeader = Optional.empty();
  private volatile Map<String, String> voters = Map.of();

  private StoreForwarding(ClusterNode node, StoreHost host, KvUsage usage, NodeMembers own) {
    this.node = node;
    this.host = host;
    this.raft = Raft.get(node.system());
    this.store = own.startStore(usage);
    this.setup = store.known().setup;
  }

  public static StoreForwarding start(
      ClusterNode node, StoreHost host, KvUsage usage, boolean quick) {
    NodeMembers own = new NodeMembers(node, host, quick);
    StoreForwarding part = new StoreForwarding(node, host, usage, own);
    own.startHost(part.store.known(), () -> part.voters);
    StoreReport.serve(node.system(), part::report);
    var polling = part.raft.followStatus(part::check);
    node.atStop(polling::cancel);
    Directory directory = node.directory();
    Behavior<Command> follower =
        Behaviors.withTimers(
            timers -> {
              timers.startTimerWithFixedDelay(Tick.INSTANCE, Duration.ZERO, ASK_AGAIN);
              return Behaviors.setup(context -> part.new Follower(context, directory));
            });
    node.system().systemActorOf(follower, NAME, Props.empty());
    return part;
  }

  /** It only shows that this node answers. */
  private StoreReport report() {
    String address = node.system().address().toString();
    return new StoreReport(
        node.name(),
        address,
        members,
        Map.of(),
        new StoreReport.Serving(null),
        setup.usage().figures(0));
  }

  @Override
  public ShardedStore store() {
    return store;
  }

  @Override
  public Configuration members() {
    return members;
  }

  @Override
  public Optional<String> problem() {
    return loading().or(() -> problem);
  }

  @Override
  public Optional<String> loading() {
    return loadingHere.or(() -> loadingAtLeader);
  }

  @Override
  public void check(List<RaftStatus> all) {
    List<String> groups = store.groups();
    loadingHere = StorePart.loading(all.stream().filter(it -> groups.contains(it.group())));
  }

  @Override
  public String actor() {
    return NAME;
  }

  private sealed interface Command {}

  private enum Tick implements Command {
    INSTANCE
  }

  private record Reported(StoreReport report) implements Command {}

  /** Asks the voters, and passes on what changes. */
  private final class Follower extends AbstractBehavior<Command> {
    private final Directory directory;
    private final ActorRef<StoreReport> replyTo;
    private final VoterReports reports = new VoterReports();

    Follower(ActorContext<Command> context, Directory directory) {
      super(context);
      this.directory = directory;
      this.replyTo = context.messageAdapter(StoreReport.class, Reported::new);
    }

    @Override
    public Receive<Command> createReceive() {
      return newReceiveBuilder()
          .onMessage(Tick.class, tick -> onTick())
          .onMessage(Reported.class, reported -> onReport(reported.report()))
          .build();
    }

    private Behavior<Command> onTick() {
      reports.forgetOld(setup.clock().monotonicNanos());
      conclude();
      Stream.concat(members.members().values().stream(), furtherAddresses())
          .distinct()
          .map(address -> StoreReport.reporterAt(node.system(), address))
          .forEach(voter -> voter.tell(new StoreReport.Ask(replyTo)));
      return this;
    }

    /** Without a leader the voters may all be others than this node knows. */
    private Stream<String> furtherAddresses() {
      if (reports.leader(Shards.FIRST_GROUP).isPresent()) {
        return Stream.of();
      }
      Stream<String> announced =
          directory.playing(StoreHost.ROLE).stream()
              .filter(other -> !other.roles().contains(Directory.NO_VOTE))
              .map(other -> other.system().toString());
      return Stream.of(host.firstVoters().values().stream(), announced, reports.namedAddresses())
          .flatMap(some -> some);
    }

    private Behavior<Command> onReport(StoreReport report) {
      reports.add(report, setup.clock().monotonicNanos());
      conclude();
      return this;
    }

    private void conclude() {
      Groups groups = store.known();
      reports.leader(Shards.FIRST_GROUP).ifPresent(leader -> members = leader.members());
      Map<String, String> addresses = new HashMap<>(members.members());
      addresses.putAll(reports.addresses());
      voters = addresses;
      reports.groups().forEach(group -> groups.start(group, Map.of()));
      reports.usage().filter(any -> !groups.hosting().spread()).ifPresent(setup.usage()::mirror);

      List<String> onVoters = store.groups().stream().filter(Shards::staysOnVoters).toList();
      onVoters.forEach(this::follow);
      loadingAtLeader = reports.loading();
      problem =
          reports
              .problem(onVoters.stream())
              .or(groups::problem)
              .or(() -> StorePart.problemOfVersion(node.system()));
    }

    private void follow(String group) {
      Optional<StoreReport> leader = reports.leader(group);
      long term = leader.map(report -> report.leads().get(group)).orElse(0L);
      if (leader.isPresent()) {
        raft.connect(group).follow(leader.get().name(), term, voters);
      } else {
        raft.connect(group).followNobody();
      }
      store.known().follow(group, leader.map(StoreReport::name));
    }
  }
}
