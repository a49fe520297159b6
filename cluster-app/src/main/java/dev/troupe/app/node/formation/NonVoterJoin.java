package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.NonVoterFormation.View;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.spec.ServiceSpecs;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.shards.StoreNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;

/**
 * Brings a node without a vote into the voters' cluster: asks them every second, and carries out
 * what {@link NonVoterFormation} makes of their replies. It takes the place of {@link
 * ClusterFormation} on such a node.
 */
final class NonVoterJoin extends AbstractBehavior<Object> {

  private enum Check {
    REGULAR
  }

  /** The end of a lookup; without addresses if it failed. */
  private record Found(List<String> seeds) {}

  private record Heard(JoinReply reply, long nanos) {}

  private final NodeSettings settings;
  private final NodeClock clock;
  private final SeedLookup lookup;
  private final RememberedVoters voters;
  private final Optional<VoterIds> ownCluster; // empty on a node without data
  private final Cluster cluster;
  private final Incarnation self;
  private final NonVoterFormation formation = new NonVoterFormation();
  private final Map<String, Heard> heard = new HashMap<>();
  private final Set<Incarnation> quarantined = new HashSet<>();
  private final Set<String> asked = new TreeSet<>();
  private List<String> seeds = List.of();
  private boolean looksUp;

  private NonVoterJoin(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      NodeClock clock,
      NodeSettings settings,
      SeedLookup lookup,
      Optional<VoterIds> ownCluster) {
    super(context);
    context.setLoggerName(NonVoterJoin.class);
    this.clock = clock;
    this.settings = settings;
    this.lookup = lookup;
    this.ownCluster = ownCluster;
    voters = new RememberedVoters(settings.data(), lookup.seeds());
    cluster = Cluster.get(context.getSystem());
    self = Incarnation.of(cluster.selfUniqueAddress());
    timers.startTimerWithFixedDelay(Check.REGULAR, Duration.ZERO, ClusterFormation.INTERVAL);
  }

  static void start(ActorSystem<?> system, NodeSettings settings) {
    SeedLookup lookup = new SeedLookup(system, settings.data());
    boolean mayHoldKeys =
        settings.roles().contains(StoreNode.ROLE)
            && system.settings().config().getBoolean("troupe.shards.holds-keys");
    Optional<VoterIds> own =
        Optional.of(settings.data())
            .filter(data -> mayHoldKeys || settings.roles().contains(ServiceSpecs.mastersRole()))
            .map(VoterIds::new);
    ClusterFormation.spawn(
        system,
        (context, timers) ->
            new NonVoterJoin(context, timers, NodeClock.system(), settings, lookup, own));
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessageEquals(Check.REGULAR, this::onRegular)
        .onMessage(JoinReply.class, this::onReply)
        .onMessage(Found.class, this::onFound)
        .onMessage(ThisActorSystemQuarantinedEvent.class, this::onComplaint)
        .onMessage(QuarantinedEvent.class, this::onQuarantined)
        .onMessage(Beacon.class, ofAVoterThatListsThisAddress -> this)
        .build();
  }

  /** The seeds are asked only until a leader says who the voters are. */
  private Behavior<Object> onRegular() {
    View view = view();
    asked.clear();
    asked.addAll(voters.addresses());
    if (view.best().filter(reply -> reply.term() > 0).isEmpty()) {
      asked.addAll(seeds);
      lookUpSeeds();
    }
    ask(asked, view);
    return look(view);
  }

  private void lookUpSeeds() {
    if (!looksUp) {
      looksUp = true;
      getContext()
          .pipeToSelf(
              lookup.addresses(), (all, failure) -> new Found(all == null ? List.of() : all));
    }
  }

  private Behavior<Object> onFound(Found found) {
    looksUp = false;
    if (!found.seeds().equals(seeds)) {
      getContext().getLog().info("asks the seeds {}", found.seeds());
    }
    seeds = found.seeds();
    askNew(seeds);
    return this;
  }

  private Behavior<Object> onReply(JoinReply told) {
    JoinReply reply = ownCluster.map(ids -> ids.check(told, view().cluster())).orElse(told);
    heard.put(reply.from().address(), new Heard(reply, clock.monotonicNanos()));
    View view = view();
    view.best().filter(JoinReply::inCluster).ifPresent(best -> voters.set(best.voters()));
    askNew(voters.addresses());
    return look(view);
  }

  /** A voter drops the requests of an ActorSystem that it has quarantined, so no reply tells it. */
  private Behavior<Object> onComplaint(ThisActorSystemQuarantinedEvent event) {
    String address = event.remoteAddress().address().toString();
    return asked.contains(address)
        ? carryOut(new Formation.Leave("quarantined by " + address))
        : this;
  }

  private Behavior<Object> onQuarantined(QuarantinedEvent event) {
    String address = event.uniqueAddress().address().toString();
    quarantined.add(new Incarnation(address, event.uniqueAddress().uid()));
    return this;
  }

  private void askNew(Iterable<String> addresses) {
    for (String address : addresses) {
      if (asked.add(address)) {
        ask(Set.of(address), view());
      }
    }
  }

  private void ask(Set<String> addresses, View view) {
    JoinRequest request =
        new JoinRequest(
            self,
            settings.name(),
            new TreeSet<>(settings.roles()),
            !view.cluster().isEmpty(),
            missed(),
            ClusterVersion.OF_PROGRAM);
    addresses.stream()
        .filter(address -> !address.equals(self.address()))
        .forEach(address -> ClusterFormation.tell(getContext().getSystem(), address, request));
  }

  private SortedSet<String> missed() {
    SortedSet<String> missed = new TreeSet<>();
    cluster.state().getUnreachable().stream()
        .map(org.apache.pekko.cluster.Member::address)
        .filter(address -> !cluster.failureDetector().isAvailable(address))
        .forEach(address -> missed.add(address.toString()));
    return missed;
  }

  private View view() {
    long now = clock.monotonicNanos();
    heard.values().removeIf(it -> now - it.nanos() > ClusterFormation.FRESH.toNanos());
    CurrentClusterState state = cluster.state();
    Set<Incarnation> members = Sight.counting(ClusterFormation.members(state));
    quarantined.retainAll(members);
    return new View(
        now,
        members.contains(self) ? members : Set.of(),
        heard.values().stream().map(Heard::reply).toList(),
        quarantined);
  }

  private Behavior<Object> look(View view) {
    if (JoinStatus.of(getContext().getSystem()).set(view.problem())) {
      getContext().getLog().info(view.problem().orElse("is in the cluster"));
    }
    Optional<Formation.Step> step = formation.check(view);
    return step.isPresent() ? carryOut(step.get()) : this;
  }

  private Behavior<Object> carryOut(Formation.Step step) {
    ClusterFormation.carryOut(getContext(), step);
    return step instanceof Formation.Leave ? Behaviors.stopped() : this;
  }
}
