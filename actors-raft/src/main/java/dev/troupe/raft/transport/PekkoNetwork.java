package dev.troupe.raft.transport;

import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.lane.Lanes;
import dev.troupe.raft.lane.RemotingWatch;
import dev.troupe.raft.protocol.ClientCommand;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.settings.ApplicationSettings;
import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.raft.version.Roster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/**
 * A group's nodes by their addresses, over {@link Lanes} or else through Pekko's remoting. The
 * addresses are configuration, or stand in the group's log, so a restarted node is found again
 * under its old name, and nothing waits for the cluster to agree on who is in it: in Raft a
 * majority of the group decides, not the cluster.
 */
public final class PekkoNetwork implements RaftNetwork {

  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final String group;
  private final String self;
  private final ActorRefResolver resolver;
  private final MemberAddresses whereabouts;
  private final BooleanSupplier trustsLog;
  private volatile Set<String> named;
  private final PekkoHub hub;
  private final Optional<Lanes> lanes;
  private final RemotingWatch remoting;
  private final AtomicBoolean hasRecovered = new AtomicBoolean();
  private final Map<String, String> known = new ConcurrentHashMap<>();
  private final Map<String, ActorRef<Object>> members = new ConcurrentHashMap<>();
  private final Map<String, ActorRef<Object>> clients = new ConcurrentHashMap<>();
  private final Map<String, Boolean> running = new ConcurrentHashMap<>();
  private final boolean thrifty;
  private final MemberGate gate;
  private final ClusterVersion version;
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private volatile Map<String, String> routes = Map.of();
  private volatile boolean savesRounds;

  public PekkoNetwork(
      ActorSystem<?> system,
      GroupSpec spec,
      PekkoHub hub,
      Optional<Lanes> lanes,
      BooleanSupplier trustsLog) {
    ApplicationSettings.requireRemoting(system, othersOf(spec));
    this.system = system;
    this.group = spec.group();
    this.self = spec.self();
    this.resolver = ActorRefResolver.get(system);
    this.hub = hub;
    this.thrifty = RaftSettings.isThrifty(system.settings().config(), group);
    this.lanes = lanes;
    this.remoting = RemotingWatch.of(system);
    this.whereabouts = new MemberAddresses(self, spec.members(), spec.joins());
    this.trustsLog = trustsLog;
    this.gate = MemberGate.of(system);
    this.version = ClusterVersion.get(system);
    this.named = spec.members().keySet();
    resolve(spec.members());
    version.followFence(
        () -> known.keySet().forEach(node -> known.computeIfPresent(node, this::refer)));
    watchMembers();
    hub.starting();
  }

  private static List<String> othersOf(GroupSpec spec) {
    return spec.members().keySet().stream()
        .filter(name -> !name.equals(spec.self()))
        .map(spec.members()::get)
        .toList();
  }

  @Override
  public void know(SortedMap<String, String> addresses) {
    named = addresses.keySet();
    if (trustsLog.getAsBoolean()) {
      resolve(whereabouts.resolve(addresses));
      warnIfMoved(addresses);
    }
    watchMembers();
  }

  private void warnIfMoved(Map<String, String> logged) {
    if (!gate.isHosted() && whereabouts.hasMoved(logged) && !hasWarned.getAndSet(true)) {
      LoggerFactory.getLogger(PekkoNetwork.class)
          .warn(
              "the log of group {} has {} at {}, but it runs at {}: unless all members have moved, it finds no leader until another member calls Raft.addMember with the new address",
              group,
              self,
              logged.get(self),
              system.address());
    }
  }

  /** See {@code MemberControl.route}. */
  public void route(Map<String, String> now) {
    if (!now.equals(routes)) {
      routes = Map.copyOf(now);
      resolve(now);
      watchMembers();
    }
  }

  /** See {@code MovableMember.locate}. */
  public void locate(Map<String, String> addresses, Optional<String> leader) {
    resolve(addresses);
    watchMembers();
    Optional<String> other = leader.filter(name -> !name.equals(self)).map(addresses::get);
    remoting.watch(clientName(), other.stream().toList());
  }

  /** The member and its host both call this, and an older list must not be the last one told. */
  private void watchMembers() {
    List<String> told;
    do {
      told = namedAddresses();
      remoting.watch(group, told);
    } while (!told.equals(namedAddresses()));
  }

  /** A member knows the others only once it has read a log that names it. */
  public Roster roster(boolean joins) {
    Map<String, String> others = new TreeMap<>(known);
    others.keySet().retainAll(named);
    Roster.Role role = joins ? Roster.Role.VOTER : Roster.Role.FOUNDER;
    boolean knowsAll = (hasRecovered.get() && named.contains(self)) || !version.isKnown();
    return Roster.of(self, knowsAll ? role : Roster.Role.FOLLOWER, others, others);
  }

  private boolean maySend() {
    return gate.isOpen() && !version.isAsking();
  }

  private List<String> namedAddresses() {
    return named.stream().map(known::get).filter(Objects::nonNull).toList();
  }

  private void resolve(Map<String, String> addresses) {
    addresses.forEach(
        (node, address) -> {
          if (!node.equals(self)) {
            // In one step, so that a node's references always belong to its address.
            known.compute(node, (same, old) -> move(node, old, routes.getOrDefault(node, address)));
          }
        });
  }

  private String move(String node, String old, String address) {
    if (address.equals(MemberAddresses.NOWHERE) || address.equals(system.address().toString())) {
      members.remove(node);
      clients.remove(node);
      return null;
    }
    return address.equals(old) ? old : refer(node, address);
  }

  /** See {@code MemberControl.introduce}. */
  public void introduce(String node, String address) {
    if (!node.equals(self) && !routes.containsKey(node)) {
      known.computeIfAbsent(node, unknown -> refer(node, address));
    }
  }

  private String refer(String node, String address) {
    String path = version.systemActorsAt(address);
    members.put(node, resolver.resolveActorRef(path + memberName()));
    clients.put(node, resolver.resolveActorRef(path + clientName()));
    return address;
  }

  /** This node's own actors; until they are known what is sent to them is lost. */
  public void local(ActorRef<MemberProtocol.Command> member, ActorRef<ClientCommand> client) {
    members.put(self, member.unsafeUpcast());
    lanes.ifPresent(
        ours -> {
          ours.register(memberName(), member.unsafeUpcast());
          ours.register(clientName(), client.unsafeUpcast());
        });
    hub.add(group, member);
    clients.put(self, client.unsafeUpcast());
  }

  @Override
  public boolean gathers() {
    return hub.isOn();
  }

  public void saveRounds() {
    savesRounds = true;
  }

  @Override
  public boolean savesRounds() {
    return savesRounds || gathers();
  }

  /** Many groups share their messages and syncs anyway, and would each need a timer. */
  @Override
  public boolean isThrifty() {
    return thrifty && !gathers();
  }

  @Override
  public Optional<Runnable> remind(Object message, Duration after) {
    return hub.isOn() && message instanceof MemberProtocol.Timeout timeout
        ? hub.remind(group, timeout, after)
        : Optional.empty();
  }

  /** Counts the member once, though it may start again later, after a failure of its disk. */
  @Override
  public int memberRecovered() {
    return hasRecovered.getAndSet(true) ? 0 : hub.recovered();
  }

  /** Pekko answers for the actor, also where that does not know this node. */
  @Override
  public boolean mayRunMember(String node) {
    String address = known.get(node);
    if (address == null) {
      return false;
    }
    system
        .classicSystem()
        .actorSelection(address + "/system/" + memberName())
        .resolveOne(LOOKUP_LIMIT)
        .whenCompleteAsync(
            (member, none) -> running.put(node, none == null), system.executionContext());
    return running.getOrDefault(node, true);
  }

  @Override
  public boolean hasGroupIds() {
    return version.current() >= 7;
  }

  @Override
  public void onForeignFolder(String why) {
    version.endIfHosted(why);
  }

  public String memberName() {
    return memberName(group);
  }

  public static String memberName(String group) {
    return "raft-" + group;
  }

  String clientName() {
    return clientName(group);
  }

  public static String clientName(String group) {
    return "raft-" + group + "-client";
  }

  @Override
  public void toMember(String node, Object message) {
    if (!maySend()) {
      return;
    }
    if (!byLane(node, memberName(), message) && !inEnvelope(node, message)) {
      tell(members.get(node), message);
    }
  }

  /** With few groups there is nothing to share an envelope with. Snapshots are large anyway. */
  private boolean inEnvelope(String node, Object message) {
    String address = known.get(node);
    if (hub.isOn()
        && address != null
        && message instanceof RaftMessage ofMember
        && !(ofMember.plain() instanceof RaftMessage.InstallSnapshot)) {
      hub.sendUrgent(address, group, ofMember);
      return true;
    }
    return false;
  }

  private boolean byLane(String node, String receiver, Object message) {
    String address = known.get(node);
    return lanes.isPresent() && address != null && lanes.get().send(address, receiver, message);
  }

  @Override
  public void toMemberSoon(String node, Object message) {
    String address = known.get(node);
    if (maySend() && hub.isOn() && address != null && message instanceof RaftMessage beat) {
      hub.send(address, group, beat);
    } else {
      toMember(node, message);
    }
  }

  @Override
  public void toMemberWithBeat(String node, Object message) {
    String address = known.get(node);
    if (maySend() && !hub.isOn() && address != null && message instanceof RaftMessage beat) {
      hub.beat().tell(new SharedBeat.Carry(address, group, beat));
    } else {
      toMemberSoon(node, message);
    }
  }

  @Override
  public boolean remindAtBeat() {
    boolean shares = !hub.isOn() && hub.knows(group);
    if (shares) {
      hub.beat().tell(new SharedBeat.Remind(group));
    }
    return shares;
  }

  @Override
  public void toClient(String node, Object message) {
    if (maySend() && !byLane(node, clientName(), message)) {
      tell(client(node), message);
    }
  }

  /** A {@code RemoteGroup} goes by its address. Pekko caches the references, within a bound. */
  private ActorRef<Object> client(String node) {
    ActorRef<Object> ofMember = clients.get(node);
    return ofMember == null && node.startsWith("pekko://")
        ? resolver.resolveActorRef(version.systemActorsAt(node) + clientName())
        : ofMember;
  }

  private static void tell(ActorRef<Object> ref, Object message) {
    if (ref != null) {
      ref.tell(message);
    }
  }
}
