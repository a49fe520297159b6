package dev.troupe.raft;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.journal.disk.KeptSettings;
import dev.troupe.raft.client.ClientBounds;
import dev.troupe.raft.client.ClientSetup;
import dev.troupe.raft.client.LocalGroupClient;
import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.client.ServiceProbe;
import dev.troupe.raft.lane.Lanes;
import dev.troupe.raft.member.FinalSnapshot;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.role.AdminCall;
import dev.troupe.raft.role.MemberControl;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.raft.role.NoticePublisher;
import dev.troupe.raft.role.RaftNode;
import dev.troupe.raft.role.StatusFeed;
import dev.troupe.raft.settings.ApplicationSettings;
import dev.troupe.raft.setup.NodeBudget;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.raft.snapshot.CheckpointFiles;
import dev.troupe.raft.snapshot.DirectorySnapshotFiles;
import dev.troupe.raft.transport.NodeBeat;
import dev.troupe.raft.transport.PekkoHub;
import dev.troupe.raft.transport.PekkoNetwork;
import dev.troupe.raft.version.ClusterVersion;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/** Puts members of Raft groups into an ActorSystem that you already have. */
public final class Raft implements Extension {

  /** For {@link ActorSystem#registerExtension}. */
  public static final class Id extends ExtensionId<Raft> {
    private static final Id INSTANCE = new Id();

    @Override
    public Raft createExtension(ActorSystem<?> system) {
      return new Raft(system);
    }
  }

  private static final String REF_COMPRESSION =
      "pekko.remote.artery.advanced.compression.actor-refs.max";

  private static final String FRAME_SIZE = "pekko.remote.artery.advanced.maximum-frame-size";
  private static final String INCLUDE =
      "; for the usual settings, begin application.conf with: include \"troupe-embedded\"";
  private static final int LOOK_AGAIN_MILLIS = 20;
  private static final int ENVELOPE = 64 << 10; // what a frame holds beside the payloads

  private record Started(
      String self,
      PekkoNetwork network,
      ActorRef<MemberProtocol.Command> member,
      ClientBounds bounds,
      GroupClient client) {}

  /** What waits in this node's client of a group: calls that are not answered yet. */
  public record ClientQueue(int calls, long bytes) {}

  private final ActorSystem<?> system;
  private final RaftSettings settings;
  private final PekkoHub hub;
  private final NodeBudget budget;
  private final StatusFeed feed;
  private final Optional<Lanes> lanes;
  private final SecureRandom seeds = new SecureRandom();
  private final SortedMap<String, Started> groups = new ConcurrentSkipListMap<>();

  private final Map<String, RemoteGroup> remote = new ConcurrentHashMap<>();
  private final Map<String, MovableMember> movable = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Void>> nextCommits = new ConcurrentHashMap<>();

  /** The groups whose member has stopped for good. */
  private final Set<String> stopped = new ConcurrentSkipListSet<>();

  /** The groups that take a snapshot at an orderly stop. */
  private final Set<String> speculating = ConcurrentHashMap.newKeySet();

  private Raft(ActorSystem<?> system) {
    ApplicationSettings.check(system);
    this.system = system;
    this.settings = RaftSettings.of(system.settings().config());
    this.budget = new NodeBudget(settings.node());
    // Before the hub: other nodes take a hub without a version for a program that is too old.
    ClusterVersion version = ClusterVersion.get(system);
    this.lanes = Lanes.of(system, settings.lane());
    lanes.ifPresent(ours -> version.followFence(() -> ours.fence(version.addressed())));
    this.hub = new PekkoHub(system, settings.coalescing(), settings.heartbeatInterval(), lanes);
    this.feed = new StatusFeed(system, this::status);
    Lanes.endWith(system);
    FinalSnapshot.atShutdown(
        system,
        () ->
            speculating.stream()
                .filter(group -> !stopped.contains(group))
                .map(group -> started(group).member()));
  }

  /**
   * The one of this system.
   *
   * @throws IllegalArgumentException at the first call, if a setting of {@code troupe.raft} is bad;
   *     the message names its key
   */
  public static Raft get(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  /**
   * Starts this node's member of a group and the client that leads to the group. Returns at once;
   * {@link #whenServing} waits for a majority.
   *
   * @throws IllegalStateException if the group was started already on this node
   * @throws ConfigException if {@value #REF_COMPRESSION} is not off, or {@value #FRAME_SIZE} is too
   *     small for a command or a part of the log; or if the folder has the group's log under
   *     another member's name or another journal plugin
   */
  public GroupClient start(GroupSpec spec) {
    GroupClient client = startMember(spec, () -> true).client();
    PekkoNetwork network = started(spec.group()).network();
    ClusterVersion.get(system).include(() -> network.roster(spec.joins()));
    return client;
  }

  /**
   * As {@link #start}, for a group that may come to this node and leave it again.
   *
   * @param trustsLog while it is false, the member speaks only to the addresses of the spec and of
   *     {@link MovableMember#locate}. In a copy of a cluster, those in the log may be the
   *     original's
   */
  @InternalApi
  public MovableMember startMovable(GroupSpec spec, BooleanSupplier trustsLog) {
    MovableMember member = startMember(spec, trustsLog);
    movable.put(spec.group(), member);
    return member;
  }

  private MovableMember startMember(GroupSpec spec, BooleanSupplier trustsLog) {
    requireRefCompressionOff();
    requireFrames();
    requireOwnFolder(spec);
    ClientBounds bounds = new ClientBounds(settings.client());
    if (groups.putIfAbsent(spec.group(), new Started(spec.self(), null, null, bounds, null))
        != null) {
      throw new IllegalStateException("group " + spec.group() + " was started on this node before");
    }
    PekkoNetwork network = new PekkoNetwork(system, spec, hub, lanes, trustsLog);
    ClientSetup clientSetup =
        new ClientSetup(
            spec.group(), spec.self(), settings, RaftClock.system(), random(), network, bounds);
    ActorRef<ClientCommand> client = startClient(clientSetup);
    ActorRef<MemberProtocol.Command> member =
        system.systemActorOf(
            supervised(memberSetup(spec, network, client), settings),
            network.memberName(),
            DispatcherSelector.fromConfig(RaftSettings.DISPATCHER));
    network.local(member, client);
    GroupClient calls = spec.checked(new LocalGroupClient(spec.group(), client, bounds));
    groups.put(spec.group(), new Started(spec.self(), network, member, bounds, calls));
    return new MovableMember(member, client, calls, network::locate);
  }

  /** A member that joins founds nothing, so it may take the place of one with another name. */
  private void requireOwnFolder(GroupSpec spec) {
    if (groups.containsKey(spec.group())) {
      return;
    }
    Config config = system.settings().config();
    KeptSettings.require(config, "troupe.raft.journal-plugin");
    String name = "member-of-" + spec.group();
    if (spec.joins()) {
      KeptSettings.of(config).replace(name, spec.self());
    } else {
      KeptSettings.of(config).require(name, spec.self());
    }
  }

  /**
   * From now on this node's member of the group {@linkplain RaftNetwork#savesRounds saves rounds}.
   */
  @InternalApi
  public void saveRounds(String group) {
    started(group).network().saveRounds();
  }

  /**
   * Starts the client of a group of which this node has no member; a second call returns the same
   * one.
   *
   * @throws IllegalStateException if this node has a member
   * @throws ConfigException as {@link #start} does
   */
  @InternalApi
  public RemoteGroup connect(String group) {
    if (groups.containsKey(group)) {
      throw new IllegalStateException("this node has a member of the group " + group);
    }
    return remote.computeIfAbsent(group, this::startRemote);
  }

  /** The controls of this node's member of a started group. */
  @InternalApi
  public MemberControl control(String group) {
    Started started = started(group);
    return new MemberControl(started.member(), started.network());
  }

  private RemoteGroup startRemote(String group) {
    requireRefCompressionOff();
    requireFrames();
    RemoteGroup.Links links = new RemoteGroup.Links(system, group);
    ClientBounds bounds = new ClientBounds(settings.client());
    ClientSetup setup =
        new ClientSetup(group, links.self(), settings, RaftClock.system(), random(), links, bounds);
    return new RemoteGroup(links, startClient(setup), bounds);
  }

  private ActorRef<ClientCommand> startClient(ClientSetup setup) {
    return system.systemActorOf(
        RaftClient.create(setup),
        PekkoNetwork.clientName(setup.group()),
        DispatcherSelector.fromConfig(RaftSettings.DISPATCHER));
  }

  /**
   * Completes when the group has committed and answered a request of this node, and this node's
   * member has applied what was committed before its start. That needs a majority of the members,
   * so start them all before you wait for one. The state machine does not see the request.
   *
   * @return fails with a {@link NotServingException} after the timeout, or at once if the queue of
   *     this node's client is full
   * @throws IllegalArgumentException if the group was not started on this node
   */
  public CompletionStage<Void> whenServing(String group, Duration timeout) {
    Started started = started(group);
    ServiceProbe probe = new ServiceProbe(timeout);
    long deadline = RaftClock.system().monotonicNanos() + probe.timeLeft(0);
    started.client().submit(probe);
    // The caller's next steps must not run on the members' thread.
    return probe
        .failure()
        .thenComposeAsync(
            failure ->
                failure
                    .map(why -> notServing(group, started, why))
                    .orElseGet(() -> whenLoaded(group, started, deadline)),
            system.executionContext());
  }

  private CompletionStage<Void> whenLoaded(String group, Started started, long deadline) {
    // Not by the ActorSystem's scheduler, whose end would leave the caller waiting.
    Executor soon = CompletableFuture.delayedExecutor(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    return status(group, started, settings.electionTimeoutMax())
        .thenCompose(
            status -> {
              if (!status.mayLackEntries()) {
                return CompletableFuture.completedStage(null);
              }
              return RaftClock.system().monotonicNanos() - deadline >= 0
                  ? CompletableFuture.failedStage(
                      new NotServingException(CallFailure.NO_LEADER, status))
                  : CompletableFuture.completedStage(group)
                      .thenComposeAsync(again -> whenLoaded(group, started, deadline), soon);
            });
  }

  private CompletionStage<Void> notServing(String group, Started started, CallFailure why) {
    return status(group, started, settings.electionTimeoutMax())
        .thenComposeAsync(
            status -> CompletableFuture.failedStage(new NotServingException(why, status)),
            system.executionContext());
  }

  /**
   * Artery learns to whom messages go often, and agrees with the sender on a number for the
   * receiver. What came before the member was started had no receiver, and this is what the number
   * then stands for: from then on all messages to the member are lost, in silence.
   */
  private void requireRefCompressionOff() {
    Config config = system.settings().config();
    boolean remote = !config.getString("pekko.actor.provider").equals("local");
    if (remote && !config.getString(REF_COMPRESSION).equals("off")) {
      throw new ConfigException.BadValue(
          config.getValue(REF_COMPRESSION).origin(),
          REF_COMPRESSION,
          "must be off: else a member that is sent messages before it is started may never get any"
              + INCLUDE);
    }
  }

  /** What does not fit into a frame is dropped, again and again, with a line in the log alone. */
  private void requireFrames() {
    Config config = system.settings().config();
    boolean remote = !config.getString("pekko.actor.provider").equals("local");
    long least =
        Math.max(
                (long) settings.maxCommandBytes() + settings.client().maxFrameBytes(),
                Math.max(settings.maxAppendBytes(), settings.snapshots().maxChunkBytes()))
            + ENVELOPE;
    if (remote && config.getBytes(FRAME_SIZE) < least) {
      throw new ConfigException.BadValue(
          config.getValue(FRAME_SIZE).origin(),
          FRAME_SIZE,
          "must be at least " + least + " bytes for the sizes set in troupe.raft" + INCLUDE);
    }
  }

  private RaftSetup memberSetup(
      GroupSpec spec, RaftNetwork network, ActorRef<ClientCommand> client) {
    Path folder = settings.snapshots().dir().resolve(spec.group()).resolve(spec.self());
    return new RaftSetup(
        spec.group(),
        spec.self(),
        spec.initial(),
        settings,
        RaftClock.system(),
        random(),
        network,
        spec.diskMachine() ? new CheckpointFiles(folder) : new DirectorySnapshotFiles(folder),
        spec.stateMachine(),
        spec.quickMachine(),
        client,
        new NoticePublisher(
            system,
            spec.group(),
            () -> stopped.add(spec.group()),
            () -> onCommit(spec.group()),
            () -> speculating.add(spec.group())),
        budget.join());
  }

  /**
   * Completes on the member's thread when this node learns of the group's next commit; at once if
   * the node has no member that could tell.
   */
  @InternalApi
  public CompletionStage<Void> nextCommit(String group) {
    return groups.containsKey(group)
        ? nextCommits.computeIfAbsent(group, none -> new CompletableFuture<>())
        : CompletableFuture.completedFuture(null);
  }

  /** The beat of this node's idle groups. */
  @InternalApi
  public NodeBeat beat() {
    return hub;
  }

  private void onCommit(String group) {
    CompletableFuture<Void> awaited = nextCommits.remove(group);
    if (awaited != null) {
      awaited.complete(null);
    }
  }

  Optional<Lanes> lanes() {
    return lanes;
  }

  private SplittableRandom random() {
    return new SplittableRandom(seeds.nextLong());
  }

  /**
   * A member whose disk failed starts again, from what is on it, until it is well. One whose state
   * machine failed would fail again, at the same entry, and one whose snapshot is damaged would
   * find it so again: it stops, by itself ({@code StopsForGood}).
   */
  static Behavior<MemberProtocol.Command> supervised(RaftSetup setup, RaftSettings settings) {
    return Behaviors.supervise(RaftNode.create(setup))
        .onFailure(
            Exception.class,
            SupervisorStrategy.restartWithBackoff(
                settings.storage().minBackoff(), settings.storage().maxBackoff(), 0.0));
  }

  /**
   * How this node's members stand, one for each started group, in the order of the groups' names. A
   * member that does not answer in time (its storage is being recovered, or its disk is full)
   * stands as a follower of term 0 without a leader; one that has stopped for good, as stopped.
   */
  public CompletionStage<List<RaftStatus>> status(Duration timeout) {
    List<CompletableFuture<RaftStatus>> asked = new ArrayList<>();
    groups.forEach((group, started) -> asked.add(status(group, started, timeout)));
    return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
        .thenApply(
            done -> asked.stream().map(CompletableFuture::join).filter(this::isHere).toList());
  }

  /** Tells the {@link #status} twice a second, until it is cancelled. */
  @InternalApi
  public Cancellable followStatus(Consumer<List<RaftStatus>> listener) {
    return feed.subscribe(listener);
  }

  private boolean isHere(RaftStatus status) {
    MovableMember member = movable.get(status.group());
    return member == null || !member.isAbsent(status);
  }

  /**
   * Lets the groups' logs take so much heap beyond {@code troupe.raft.node.log-bytes}, while
   * something else does not need it. After a call with less, they give the rest back by snapshots.
   */
  public void lendToLogs(long bytes) {
    budget.lendToLogs(Math.max(0, bytes));
  }

  /** The actors below {@code /system} without which a started group serves nobody on this node. */
  public List<String> actorNames(String group) {
    return remote.containsKey(group)
        ? List.of(PekkoNetwork.clientName(group))
        : List.of(PekkoNetwork.memberName(group), PekkoNetwork.clientName(group), PekkoHub.NAME);
  }

  /** What waits in this node's client of a group; nothing, if the group was not started here. */
  public ClientQueue clientQueue(String group) {
    if (remote.containsKey(group)) {
      return queueOf(remote.get(group).bounds());
    }
    Started started = groups.get(group);
    return started == null ? new ClientQueue(0, 0) : queueOf(started.bounds());
  }

  private static ClientQueue queueOf(ClientBounds bounds) {
    return new ClientQueue(bounds.waitingCalls(), bounds.waitingBytes());
  }

  /**
   * Brings a group from its present members to others (§6): new voters catch up as learners first,
   * then one is added or removed at once, more by way of a joint configuration. May be asked on any
   * member's node, which passes it on to the leader.
   *
   * @param voters member id to address, as in {@link GroupSpec#members}
   * @param learners likewise; they get the log and have no say
   * @param timeout for the answer, which fails with a {@code TimeoutException} after it: as with
   *     {@link GroupAdmin.Unknown}, the change may go on
   */
  public CompletionStage<GroupAdmin.Reply> changeMembers(
      String group, Map<String, String> voters, Map<String, String> learners, Duration timeout) {
    return ask(group, new AdminMessage.SetMembers(Configuration.of(voters, learners)), timeout);
  }

  /**
   * Adds one voter, whoever else is in the group: so two that are added at the same time both come
   * in, or one is refused. One that is a voter already gets the new address.
   *
   * @param address as in {@link GroupSpec#members}
   * @param timeout as for {@link #changeMembers}
   */
  public CompletionStage<GroupAdmin.Reply> addMember(
      String group, String member, String address, Duration timeout) {
    SortedMap<String, String> added = new TreeMap<>(Map.of(member, address));
    return ask(group, new AdminMessage.EditMembers(added, List.of()), timeout);
  }

  /**
   * Removes one voter or learner; done at once if it is neither. Removing a learner that is on its
   * way to a vote ends that change.
   *
   * @param timeout as for {@link #changeMembers}
   */
  public CompletionStage<GroupAdmin.Reply> removeMember(
      String group, String member, Duration timeout) {
    return ask(group, new AdminMessage.EditMembers(new TreeMap<>(), List.of(member)), timeout);
  }

  /**
   * Makes another member lead (thesis 3.10). May be asked on any member's node. Done means that the
   * target was seen to lead. If somebody else came to lead instead, it is refused, with who leads;
   * if nobody is known to after an election timeout, how it will end is unknown.
   *
   * @param target empty for the member that has most of the log
   * @param timeout as for {@link #changeMembers}
   */
  public CompletionStage<GroupAdmin.Reply> transferLeadership(
      String group, Optional<String> target, Duration timeout) {
    return ask(group, new AdminMessage.Transfer(target), timeout);
  }

  private CompletionStage<GroupAdmin.Reply> ask(
      String group, AdminMessage.Wish wish, Duration timeout) {
    return new AdminCall(system, settings, started(group).member(), wish, timeout).begin();
  }

  private Started started(String group) {
    Started started = groups.get(group);
    if (started == null || started.member() == null) {
      throw new IllegalArgumentException("group " + group + " was not started on this node");
    }
    return started;
  }

  private CompletableFuture<RaftStatus> status(String group, Started started, Duration timeout) {
    if (started.member() == null || stopped.contains(group)) {
      return CompletableFuture.completedFuture(silent(group, started));
    }
    CompletionStage<RaftStatus> answer =
        AskPattern.ask(
            started.member(), MemberProtocol.GetStatus::new, timeout, system.scheduler());
    // Without an executor Pekko's stage takes the default one: with two processors a new thread.
    return answer
        .handleAsync(
            (status, late) -> late == null ? status : silent(group, started),
            system.executionContext())
        .toCompletableFuture();
  }

  private RaftStatus silent(String group, Started started) {
    return RaftStatus.empty(
        group,
        started.self(),
        stopped.contains(group) ? RaftStatus.RoleName.STOPPED : RaftStatus.RoleName.FOLLOWER);
  }
}
