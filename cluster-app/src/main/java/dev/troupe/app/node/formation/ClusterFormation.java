package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.formation.Sight.Standing;
import dev.troupe.app.node.membership.MemberDirectory;
import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.cluster.Directory;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.apache.pekko.remote.artery.ThisActorSystemQuarantinedEvent;

/**
 * Brings this node into the one Pekko cluster: tells all others how it stands, hears how they do,
 * and carries out what {@link Formation} makes of it.
 */
public final class ClusterFormation extends AbstractBehavior<Object> {

  /** Under which the nodes find each other's, below {@code /system}. */
  static final String NAME = "cluster-formation";

  static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Events come in bursts, and a moment before the cluster's state is there to read. */
  private static final Duration SOON = Duration.ofMillis(50);

  /** Older news does not count: three beacons were lost, or their sender is away. */
  static final Duration FRESH = Duration.ofMillis(3500);

  /** It answers so many that it does not know: more than a cluster has voters. */
  private static final int STRANGERS = 16;

  /** An unchanged list of the nodes without a vote is repeated after so many regular looks. */
  private static final int LIST_EVERY = 5;

  private static final Set<MemberStatus> WAITING =
      Set.of(MemberStatus.joining(), MemberStatus.weaklyUp());
  private static final Set<MemberStatus> GOING =
      Set.of(MemberStatus.down(), MemberStatus.exiting(), MemberStatus.removed());

  private enum Look {
    REGULAR,
    SOON
  }

  private record Timed<T>(T what, long nanos) {}

  private final Cluster cluster;
  private final NodeClock clock;
  private final Incarnation self;
  private final StoreMembership store;
  private final TimerScheduler<Object> timers;
  private final Formation formation = new Formation();
  private final Map<String, Timed<Beacon>> heard = new HashMap<>();
  private final Map<String, Timed<String>> complaints = new HashMap<>();
  private final Map<String, Incarnation> quarantined = new HashMap<>();
  private Optional<Beacon> told = Optional.empty();
  private final NonVoterList nonVoters;
  private final Admission admission;
  private final String voterId;
  private Admission.Known known;
  private NonVoterList.Entries toldList = new NonVoterList.Entries(List.of());
  private long regularLooks;

  private ClusterFormation(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      NodeClock clock,
      NodeSettings settings) {
    super(context);
    this.clock = clock;
    context.setLoggerName(ClusterFormation.class);
    this.timers = timers;
    cluster = Cluster.get(context.getSystem());
    self = Incarnation.of(cluster.selfMember().uniqueAddress());
    store = new StoreMembership(settings);
    nonVoters = NonVoterList.of(context.getSystem());
    admission = new Admission(nonVoters);
    voterId = VoterIds.ofVoter(settings.data());
    known = new Admission.Known(Set.of(), store.names(), floor());
    timers.startTimerWithFixedDelay(Look.REGULAR, Duration.ZERO, INTERVAL);
  }

  /** Starts the one of an ActorSystem; it misses nothing of a store that is started later. */
  public static void start(ActorSystem<?> system, NodeSettings settings) {
    if (!settings.votes()) {
      NonVoterJoin.start(system, settings);
      return;
    }
    ActorRef<Object> actor =
        spawn(
            system,
            (context, timers) ->
                new ClusterFormation(context, timers, NodeClock.system(), settings));
    // Here rather than by the actor, which would come to it at some time.
    system.eventStream().tell(new EventStream.Subscribe<>(RaftNotice.class, actor.narrow()));

    Cluster.get(system).subscriptions().tell(Subscribe.create(actor.narrow(), MemberEvent.class));
  }

  /** Starts the actor of {@link #NAME}, of either kind of node, and lets it hear of quarantines. */
  static ActorRef<Object> spawn(
      ActorSystem<?> system,
      BiFunction<ActorContext<Object>, TimerScheduler<Object>, Behavior<Object>> create) {
    Behavior<Object> behavior =
        Behaviors.setup(context -> Behaviors.withTimers(timers -> create.apply(context, timers)));
    ActorRef<Object> actor =
        system.systemActorOf(
            Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()),
            NAME,
            Props.empty());
    system
        .eventStream()
        .tell(new EventStream.Subscribe<>(ThisActorSystemQuarantinedEvent.class, actor.narrow()));
    system.eventStream().tell(new EventStream.Subscribe<>(QuarantinedEvent.class, actor.narrow()));
    return actor;
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Beacon.class, this::onBeacon)
        .onMessage(JoinRequest.class, this::onJoinRequest)
        .onMessage(NonVoterList.Entries.class, this::onList)
        .onMessage(RaftNotice.class, this::onNotice)
        .onMessage(MemberEvent.class, event -> lookSoon())
        .onMessage(ThisActorSystemQuarantinedEvent.class, this::onComplaint)
        .onMessage(QuarantinedEvent.class, this::onQuarantined)
        .onMessageEquals(Look.SOON, () -> look(false))
        .onMessageEquals(Look.REGULAR, () -> look(true))
        .build();
  }

  private Behavior<Object> lookSoon() {
    if (!timers.isTimerActive(Look.SOON)) {
      timers.startSingleTimer(Look.SOON, SOON);
    }
    return this;
  }

  private Behavior<Object> onBeacon(Beacon beacon) {
    String address = beacon.from().address();
    Timed<Beacon> before = heard.get(address);
    if (before != null || store.others().contains(address) || heard.size() < STRANGERS) {
      heard.put(address, new Timed<>(beacon, clock.monotonicNanos()));
      if (before == null || !before.what().equals(beacon)) {
        return look(false);
      }
    }
    return this;
  }

  /** Answered from the last look, as a look for each request would cost the square of the nodes. */
  private Behavior<Object> onJoinRequest(JoinRequest request) {
    SortedSet<String> voters = store.candidates();
    voters.add(self.address());
    JoinReply reply =
        new JoinReply(
            self,
            voterId,
            store.term(),
            voters,
            known.members().contains(self),
            known.members().contains(request.from()),
            admission.decide(request, known, clock.monotonicNanos()));
    tell(getContext().getSystem(), request.from().address(), reply);
    return this;
  }

  private Behavior<Object> onList(NonVoterList.Entries list) {
    nonVoters.merge(list.all());
    return this;
  }

  private Behavior<Object> onNotice(RaftNotice notice) {
    store.on(notice);
    return look(false);
  }

  private Behavior<Object> onComplaint(ThisActorSystemQuarantinedEvent event) {
    String address = event.remoteAddress().address().toString();
    if (complaints.put(address, new Timed<>(address, clock.monotonicNanos())) == null) {
      getContext().getLog().warn("quarantined by {}", address);
    }
    return look(false);
  }

  private Behavior<Object> onQuarantined(QuarantinedEvent event) {
    String address = event.uniqueAddress().address().toString();
    quarantined.put(address, new Incarnation(address, event.uniqueAddress().uid()));
    return look(false);
  }

  // ---- what it sees, and does

  private Behavior<Object> look(boolean isRegular) {
    CurrentClusterState state = cluster.state();
    Sight sight = sight(state);
    known = known(state, sight);
    List<Formation.Step> steps = formation.look(sight);
    steps.forEach(step -> carryOut(getContext(), step));
    if (steps.stream().anyMatch(Formation.Leave.class::isInstance)) {
      return Behaviors.stopped();
    }
    Beacon beacon =
        new Beacon(
            self,
            sight.term(),
            sight.isInCluster() ? sight.cluster() : Collections.emptySortedSet(),
            formation.invited());
    if (isRegular || !told.equals(Optional.of(beacon))) {
      told = Optional.of(beacon);
      SortedSet<String> others = store.others();
      others.addAll(sight.heard().keySet());
      others.forEach(address -> tell(getContext().getSystem(), address, beacon));
    }
    if (isRegular) {
      tellList(sight);
    }
    return this;
  }

  private void tellList(Sight sight) {
    NonVoterList.Entries list = nonVoters.entries();
    if (!list.all().isEmpty() && (!list.equals(toldList) || ++regularLooks % LIST_EVERY == 0)) {
      toldList = list;
      sight.heard().keySet().forEach(address -> tell(getContext().getSystem(), address, list));
    }
  }

  private Admission.Known known(CurrentClusterState state, Sight sight) {
    Set<String> voters = store.names();

    for (Member member : state.getMembers()) {
      if (!member.hasRole(Directory.NO_VOTE) && !GOING.contains(member.status())) {
        MemberDirectory.name(member).ifPresent(voters::add);
      }
    }
    return new Admission.Known(sight.cluster(), voters, floor());
  }

  private int floor() {
    return ClusterVersion.get(getContext().getSystem()).floor();
  }

  /** By selection, which Artery lets pass also to a node that it has quarantined. */
  static void tell(ActorSystem<?> system, String address, KryoMessage message) {
    ActorSelection there = Adapter.toClassic(system).actorSelection(address + "/system/" + NAME);
    there.tell(message, org.apache.pekko.actor.ActorRef.noSender());
  }

  private Sight sight(CurrentClusterState state) {
    long now = clock.monotonicNanos();
    heard.values().removeIf(beacon -> now - beacon.nanos() > FRESH.toNanos());
    complaints.values().removeIf(complaint -> now - complaint.nanos() > FRESH.toNanos());
    SortedMap<String, Beacon> beacons = new TreeMap<>();
    heard.forEach((address, beacon) -> beacons.put(address, beacon.what()));
    SortedMap<Incarnation, Standing> members = members(state);
    return new Sight(
        now,
        self,
        store.term(),
        members,
        cluster.selfMember().address().equals(firstVoter(state)),
        beacons,
        store.candidates(),
        needNoPlace(state),
        Set.copyOf(complaints.keySet()),
        Set.copyOf(quarantined.values()),
        admission.admitted(now, FRESH));
  }

  /** Pekko's leader; if that has no vote, and so downs nobody, the first reachable voter. */
  private static Address firstVoter(CurrentClusterState state) {
    List<Address> voters = new ArrayList<>();
    for (Member member : state.getMembers()) {
      if (member.hasRole(Directory.NO_VOTE)) {
        continue;
      } else if (member.address().equals(state.getLeader())) {
        return member.address();
      } else if (!GOING.contains(member.status()) && !state.getUnreachable().contains(member)) {
        voters.add(member.address());
      }
    }
    return voters.isEmpty() ? state.getLeader() : voters.get(0);
  }

  /** Removed voters; for the leader also nodes without a vote that are removed or have no data. */
  private Set<String> needNoPlace(CurrentClusterState state) {
    Set<String> addresses = new HashSet<>(store.removed());
    for (Member member : state.getUnreachable()) {
      if (store.term() > 0 && member.hasRole(Directory.NO_VOTE)) {
        Optional<NonVoterList.Entry> entry = MemberDirectory.name(member).flatMap(nonVoters::entry);
        if (entry.filter(it -> it.holdsData() && !it.removed()).isEmpty()) {
          addresses.add(member.address().toString());
        }
      }
    }
    return addresses;
  }

  static SortedMap<Incarnation, Standing> members(CurrentClusterState state) {
    SortedMap<Incarnation, Standing> members = new TreeMap<>();
    for (Member member : state.getMembers()) {
      boolean reachable = !state.getUnreachable().contains(member);
      members.put(
          Incarnation.of(member.uniqueAddress()), new Standing(stage(member.status()), reachable));
    }
    return members;
  }

  private static Stage stage(MemberStatus status) {
    if (WAITING.contains(status)) {
      return Stage.WAITS;
    }
    return GOING.contains(status) ? Stage.GOING : Stage.UP;
  }

  static void carryOut(ActorContext<?> context, Formation.Step step) {
    Cluster cluster = Cluster.get(context.getSystem());
    if (step instanceof Formation.Join join) {
      context.getLog().info("joins the cluster of any of {}", join.seeds());
      var seeds = join.seeds().stream().map(AddressFromURIString::parse).toList();
      cluster.manager().tell(new JoinSeedNodes(seeds));
    } else if (step instanceof Formation.Down down) {
      context.getLog().warn("takes {} out of the cluster: {}", down.member().address(), down.why());
      Address address = AddressFromURIString.parse(down.member().address());
      cluster.manager().tell(new Down(address));
    } else if (step instanceof Formation.Leave leave) {
      context.getLog().warn("this ActorSystem ends, and the next one begins: {}", leave.why());
      context.getSystem().terminate();
    }
  }
}
