package dev.troupe.shards.router;

import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.Placement;
import dev.troupe.shards.Placement.Place;
import dev.troupe.shards.ShardSetup;
import dev.troupe.shards.Shards;
import dev.troupe.shards.controller.ControllerState;
import dev.troupe.shards.controller.ShardController;
import dev.troupe.shards.group.ShardMachine;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.RowKey;
import dev.troupe.shards.protocol.ShardMessage.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's members of the store's groups, and what they have told. Any thread may call. */
public final class Groups {
  private static final Logger LOG = LoggerFactory.getLogger(Groups.class);

  public final ShardSetup setup;

  /** A start writes a file and may wait for an actor, so it must take no thread of the actors. */
  public final Executor starting;

  private final Set<String> queued = ConcurrentHashMap.newKeySet();
  private final Map<String, GroupClient> clients = new ConcurrentSkipListMap<>();
  private final Map<String, RaftNotice.RoleTaken> roles = new ConcurrentHashMap<>();
  private final AtomicReferenceArray<Place> places =
      new AtomicReferenceArray<>(Placement.FIRST.places().toArray(Place[]::new));
  private final CompletableFuture<Void> sharded = new CompletableFuture<>();
  private final AtomicReference<ControllerState> state =
      new AtomicReference<>(ControllerState.FIRST);

  /** The leaders of the groups that live elsewhere, by hearsay. */
  private final Map<String, Optional<String>> elsewhere = new ConcurrentHashMap<>();

  public Groups(ShardSetup setup, Executor starting) {
    this.setup = setup;
    this.starting = starting;
  }

  /** Starts this node's member, unless it runs. */
  public synchronized void start(String group, Map<String, String> founders) {
    if (clients.containsKey(group)) {
      return;
    }
    clients.put(group, setup.members().start(group, founders, machineOf(group)));
    if (!group.equals(Shards.FIRST_GROUP)) {
      LOG.info("this node knows the store's group {}", group);
      noteSharded();
    }
  }

  private Supplier<StateMachine> machineOf(String group) {
    if (group.equals(Shards.CONTROLLER)) {
      return () -> new ShardController(this::place);
    }
    KvUsage ofKeys = group.equals(Shards.FIRST_GROUP) ? setup.usage() : setup.usage().newPart();
    KvUsage ofSessions = setup.usage().newPart();
    return () ->
        new ShardMachine(
            group, ofKeys, ofSessions, founders -> startSoon(Shards.CONTROLLER, founders));
  }

  /** Queues one start, though each entry that the controller replays names the group again. */
  private void startSoon(String group, Map<String, String> founders) {
    if (!clients.containsKey(group) && queued.add(group)) {
      starting.execute(
          () -> {
            try {
              start(group, founders);
            } finally {
              queued.remove(group);
            }
          });
    }
  }

  /** Takes the controller's state from another node. */
  public void hear(ControllerState told) {
    startSoon(Shards.CONTROLLER, Map.of());
    place(told);
  }

  /** This node's member may be replaying what the leader has told long ago. */
  private void place(ControllerState told) {
    Placement now =
        state.updateAndGet(known -> told.version() < known.version() ? known : told).placement();
    now.founders().forEach(this::startSoon);
    for (int shard = 0; shard < Shards.COUNT; shard++) {
      learn(shard, now.places().get(shard));
    }
  }

  public void noteSharded() {
    sharded.complete(null);
  }

  public boolean isSharded() {
    return sharded.isDone();
  }

  public CompletionStage<Void> whenSharded() {
    return sharded;
  }

  /** Null if this node has not heard of the group yet. */
  public GroupClient client(String group) {
    return clients.get(group);
  }

  /** Those that run here, the controller's too. */
  public List<String> started() {
    return List.copyOf(clients.keySet());
  }

  /** The latest that this node has heard. */
  public ControllerState state() {
    return state.get();
  }

  public Placement placement() {
    return state().placement();
  }

  public Hosting hosting() {
    return state().hosting();
  }

  /** Groups know of a transfer before the controller does. */
  void learn(int shard, Place place) {
    places.updateAndGet(shard, known -> place.number() > known.number() ? place : known);
  }

  public String owner(int shard) {
    return places.get(shard).group();
  }

  /** Divides keys, and whole shards, among their groups. Locks are taken in this order. */
  NavigableMap<String, Scope> scopes(Map<RowKey, Boolean> keys, long wholeShards) {
    String[] owners = new String[Shards.COUNT];
    Arrays.setAll(owners, this::owner);
    Map<String, Long> whole = new TreeMap<>();
    for (int shard : Shards.each(wholeShards)) {
      whole.merge(owners[shard], Shards.bit(shard), (some, one) -> some | one);
    }
    NavigableMap<String, Scope> scopes = new TreeMap<>();
    Function<String, Scope> empty =
        group -> new Scope(new ArrayList<>(), new ArrayList<>(), whole.getOrDefault(group, 0L));
    whole.keySet().forEach(group -> scopes.put(group, empty.apply(group)));
    keys.forEach(
        (key, readsValue) -> {
          Scope scope = scopes.computeIfAbsent(owners[key.shard()], empty);
          (readsValue ? scope.values() : scope.names()).add(key);
        });
    return scopes;
  }

  public void on(RaftNotice.RoleTaken role) {
    roles.put(role.group(), role);
  }

  public boolean leads(String group) {
    return termOfLead(group).isPresent();
  }

  /** Empty unless this node's member leads. */
  public Optional<Long> termOfLead(String group) {
    return Optional.ofNullable(roles.get(group))
        .filter(last -> last.role() == RaftStatus.RoleName.LEADER)
        .map(RaftNotice.RoleTaken::term);
  }

  public void follow(String group, Optional<String> leader) {
    elsewhere.put(group, leader);
  }

  public void followMember(String group) {
    elsewhere.remove(group);
  }

  public boolean isElsewhere(String group) {
    return elsewhere.containsKey(group);
  }

  /** Names a group that this node cannot reach. */
  public Optional<String> problem() {
    return Stream.concat(placement().allGroups().stream(), started().stream())
        .filter(group -> leader(group).isEmpty())
        .findFirst()
        .map(group -> "no leader known of the group " + group);
  }

  public Optional<String> leader(String group) {
    return elsewhere.getOrDefault(
        group, Optional.ofNullable(roles.get(group)).flatMap(RaftNotice.RoleTaken::leader));
  }
}
