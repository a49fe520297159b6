package dev.troupe.shards.node;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.shards.Shards;
import dev.troupe.shards.Wire;
import dev.troupe.shards.controller.ControllerState;
import dev.troupe.shards.controller.HostingRules;
import dev.troupe.shards.controller.NodeChoice;
import dev.troupe.shards.node.HostMessage.Heartbeat;
import dev.troupe.shards.node.HostMessage.Leader;
import dev.troupe.shards.node.HostMessage.Usage;
import dev.troupe.shards.node.HostMessage.View;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.Hosting.Members;
import dev.troupe.shards.protocol.Hosting.Node;
import dev.troupe.shards.protocol.ShardMessage.Observed;
import dev.troupe.shards.router.GroupCalls;
import dev.troupe.shards.router.Groups;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Looks after a node's members of the groups that can move. Every node has such a member of each
 * group, which is empty while the group lives elsewhere. The host tells their clients who leads,
 * starts a {@link MemberMove} where the node leads, and erases a member that its group has dropped.
 * On a voter it also answers the heartbeats of all nodes, and reports the nodes to the controller.
 */
public final class GroupHost extends AbstractBehavior<GroupHost.Command> {
  public static final String NAME = "store-host";

  /** A failover takes up to twice this longer at a node that has no member of the group. */
  private static final Duration INTERVAL = Duration.ofMillis(200);

  public interface Command {}

  private record Tick() implements Command {}

  private record Sharded() implements Command {}

  private record Status(RaftStatus status) implements Command {}

  private record MoveEnded(String group) implements Command {}

  private record Reported() implements Command {}

  private record Heard<T>(T what, long nanos) {}

  private record Whereabouts(Map<String, String> addresses, Optional<String> leader) {}

  private final TimerScheduler<Command> timers;
  private final Groups groups;
  private final HostSetup setup;
  private final GroupCalls calls;
  private final ActorRef<RaftStatus> statusTo;
  private final Heartbeats heartbeats;
  private final LeaderSpreading spreading;
  private final Map<String, Heard<View>> views = new TreeMap<>();
  private final Map<String, Heard<RaftStatus>> statuses = new TreeMap<>();
  private final Map<String, Whereabouts> located = new HashMap<>();
  private final Set<String> moving = new HashSet<>();
  private Map<String, Leader> leaders = Map.of();
  private boolean reporting;
  private boolean wasAsked;

  private GroupHost(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Groups groups,
      HostSetup setup) {
    super(context);
    this.timers = timers;
    this.groups = groups;
    this.setup = setup;
    this.calls = new GroupCalls(groups, Runnable::run);
    this.statusTo = context.messageAdapter(RaftStatus.class, Status::new);
    this.heartbeats = new Heartbeats(setup.name(), setup.settings().replaceAfter());
    this.spreading = new LeaderSpreading(setup.name());
    if (hasWork() || groups.isSharded()) {
      keepTicking();
    } else {
      context.pipeToSelf(groups.whenSharded(), (done, never) -> new Sharded());
    }
  }

  public static Behavior<Command> create(Groups groups, HostSetup setup) {
    return Behaviors.withTimers(
        timers -> Behaviors.setup(context -> new GroupHost(context, timers, groups, setup)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Tick.class, tick -> act(this::onTick))
        .onMessage(Sharded.class, sharded -> act(this::keepTicking))
        .onMessage(Heartbeat.class, beat -> act(() -> onHeartbeat(beat)))
        .onMessage(View.class, view -> act(() -> onView(view)))
        .onMessage(Status.class, own -> act(() -> onStatus(own.status())))
        .onMessage(MoveEnded.class, ended -> act(() -> moving.remove(ended.group())))
        .onMessage(Reported.class, answered -> act(() -> reporting = false))
        .build();
  }

  private Behavior<Command> act(Runnable action) {
    action.run();
    return this;
  }

  /** Among voters, only those of a spread store need to hear of each other. */
  private boolean tellsVoters() {
    return !setup.votes() || groups.hosting().spread();
  }

  /** Otherwise no group can move, and no node wants this one's view. */
  private boolean hasWork() {
    return wasAsked
        || tellsVoters()
        || !setup.members().isEmpty()
        || !groups.hosting().nodes().isEmpty();
  }

  /** A voter whose store has one group needs no tick until another node asks it. */
  private void keepTicking() {
    if (!timers.isTimerActive(new Tick())) {
      timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
    }
  }

  private void onTick() {
    if (!hasWork()) {
      return;
    }
    long now = calls.now();
    views.values().removeIf(heard -> now - heard.nanos() > VoterReports.FRESH_NANOS);
    setup.members().values().forEach(member -> member.status(statusTo));
    Heartbeat beat = heartbeat();
    if (setup.votes()) {
      heartbeats.add(beat, now);
      heartbeats.tick(groups.hosting(), now);
      views.put(setup.name(), new Heard<>(view(Optional.empty()), now));
      reportNodes();
    }
    if (tellsVoters()) {
      new TreeMap<>(setup.voters().get())
          .forEach(
              (name, address) -> {
                if (!name.equals(setup.name())) {
                  setup.send().accept(address, beat);
                }
              });
    }
    conclude();
    spreadLeaders();
  }

  private Heartbeat heartbeat() {
    SortedMap<String, Long> leads = new TreeMap<>();
    groups.started().stream()
        .filter(group -> !setup.members().containsKey(group) || status(group).isPresent())
        .forEach(group -> groups.termOfLead(group).ifPresent(term -> leads.put(group, term)));
    KvUsage own = groups.setup.usage();
    return new Heartbeat(
        setup.name(),
        setup.address(),
        setup.votes(),
        setup.settings().holdsKeys(),
        groups.state().version(),
        leads,
        new Usage(
            own.figures(setup.settings().maxBytes()),
            List.copyOf(Collections.nCopies(Shards.COUNT, 0L))));
  }

  /** Empty if the member has fallen silent. */
  private Optional<RaftStatus> status(String group) {
    return Optional.ofNullable(statuses.get(group))
        .filter(heard -> calls.now() - heard.nanos() <= VoterReports.FRESH_NANOS)
        .map(Heard::what);
  }

  // ---- on a voter

  private void onHeartbeat(Heartbeat beat) {
    if (setup.votes()) {
      if (!wasAsked) {
        wasAsked = true;
        keepTicking();
        heartbeats.add(heartbeat(), calls.now());
      }
      heartbeats.add(beat, calls.now());
      ControllerState state = groups.state();
      boolean news = groups.leads(Shards.CONTROLLER) && state.version() > beat.known();
      Optional<byte[]> told = news ? Optional.of(Wire.bytes(state)) : Optional.empty();
      setup.send().accept(beat.address(), view(told));
    }
  }

  private View view(Optional<byte[]> state) {
    return heartbeats.view(groups.hosting(), state, calls.now());
  }

  private void reportNodes() {
    Hosting hosting = groups.hosting();
    Map<String, String> voters = setup.voters().get();
    if (reporting || !hosting.spread() || !groups.leads(Shards.CONTROLLER) || voters.isEmpty()) {
      return;
    }
    SortedMap<String, Node> nodes = heartbeats.nodes(hosting, voters, calls.now());
    if (HostingRules.observe(hosting, nodes).version() != hosting.version()) {
      reporting = true;
      ActorRef<Command> self = getContext().getSelf();
      calls.ask(Shards.CONTROLLER, new Observed(nodes), answer -> self.tell(new Reported()));
    }
  }

  // ---- on every node

  private void onView(View view) {
    views.put(view.voter(), new Heard<>(view, calls.now()));
    view.state().ifPresent(bytes -> groups.hear(Wire.read(ControllerState.class, bytes)));
    conclude();
  }

  private void conclude() {
    List<View> all = views.values().stream().map(Heard::what).toList();
    Map<String, String> addresses = new HashMap<>();
    Map<String, Leader> latest = new HashMap<>();
    for (View view : all) {
      addresses.putAll(view.addresses());
      view.leaders().forEach((group, leader) -> latest.merge(group, leader, Leader::later));
    }
    leaders = latest;
    setup.members().forEach((group, member) -> guide(group, member, addresses));
    all.stream().flatMap(view -> view.usage().stream()).reduce(Usage::and).ifPresent(this::mirror);
  }

  /** Any node takes writes for any other, so all refuse them once one is full. */
  private void mirror(Usage usage) {
    int max = new NodeChoice(groups.hosting(), groups.placement().latest()).maxShards();
    groups.setup.usage().mirror(usage.figures(), (double) max / Shards.COUNT);
  }

  private void guide(String group, MovableMember member, Map<String, String> addresses) {
    boolean here = !tellsVoters() || isHere(group);
    Optional<Leader> leader = Optional.ofNullable(leaders.get(group)).filter(any -> !here);
    Whereabouts now = new Whereabouts(addresses, leader.map(Leader::name));
    if (!now.equals(located.put(group, now))) {
      member.locate(addresses, now.leader());
    }
    if (here) {
      member.followMember();
      groups.followMember(group);
    } else {
      member.follow(now.leader(), leader.map(Leader::term).orElse(0L));
      groups.follow(group, now.leader());
    }
  }

  /** A removed member may never hear of its removal, so its own word is not enough. */
  private boolean isHere(String group) {
    Heard<RaftStatus> last = statuses.get(group);
    boolean votes =
        last == null ? setup.votes() : last.what().configuration().isVoter(setup.name());
    return votes && !isDropped(group);
  }

  private boolean isDropped(String group) {
    Members members = groups.hosting().groups().get(group);
    return members != null && !members.possible().contains(setup.name());
  }

  private void onStatus(RaftStatus own) {
    String group = own.group();
    statuses.put(group, new Heard<>(own, calls.now()));
    setup.onStatus().accept(own);
    Hosting hosting = groups.hosting();
    Members members = hosting.groups().get(group);
    if (members == null) {
      return;
    }
    MovableMember member = setup.members().get(group);
    Optional<String> successor = successorOfRemovedVoter(own, hosting);
    if (successor.isPresent()) {
      member.handOver(successor.get(), getContext().getSystem().ignoreRef());
    } else if (own.role() == RoleName.LEADER) {
      boolean differs = !own.configuration().equals(Configuration.of(hosting.wanted(group)));
      if ((members.moves() || differs) && moving.add(group)) {
        Behavior<MemberMove.Command> move = MemberMove.create(groups, member, group, own.term());
        getContext().watchWith(getContext().spawnAnonymous(move), new MoveEnded(group));
      }
    } else if (isDropped(group) && mayKeepData(own, member)) {
      member.erase(members.settled().term(), members.settled().index());
    }
  }

  /** An erasure keeps the term, and one that a crash has cut short may have left snapshots. */
  private static boolean mayKeepData(RaftStatus own, MovableMember member) {
    return own.lastIndex() > 0
        || !own.configuration().isEmpty()
        || (own.term() > 0 && !member.hasErased());
  }

  /** A removed voter loses sight of the controller, so it could neither take nor end an order. */
  private Optional<String> successorOfRemovedVoter(RaftStatus own, Hosting hosting) {
    Predicate<String> removed =
        name -> {
          Node node = hosting.nodes().get(name);
          return node != null && !node.votes() && !node.offers();
        };
    return setup.votes() && removed.test(setup.name())
        ? LeaderSpreading.upToDate(own).filter(removed.negate()).findFirst()
        : Optional.empty();
  }

  private void spreadLeaders() {
    if (!groups.hosting().spread() || !groups.setup.settings().spreadLeaders()) {
      return;
    }
    List<String> joined = groups.placement().latest().groups();
    List<RaftStatus> own =
        joined.stream()
            .filter(group -> !moving.contains(group))
            .flatMap(group -> status(group).stream())
            .toList();
    spreading
        .next(own, joined.stream().map(groups::leader).toList(), calls.now())
        .ifPresent(
            next ->
                setup
                    .members()
                    .get(next.group())
                    .handOver(next.to(), getContext().getSystem().ignoreRef()));
  }
}
