package dev.troupe.raft.redis;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.users.Users;
import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.CallOutcomes;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.CommandException;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.feed.Census;
import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import dev.troupe.raft.redis.feed.SubscriberReports;
import dev.troupe.raft.redis.feed.Topics;
import dev.troupe.raft.redis.sentinel.Sentinel;
import dev.troupe.raft.version.ClusterVersion;
import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** What all connections of one server share. */
final class Front {

  static final Census NO_PEERS = question -> CompletableFuture.completedFuture(List.of());

  private static final long SHARE_OF_HEAP = Runtime.getRuntime().maxMemory() / 4;

  final GroupClient group;
  final RedisSettings settings;
  final KvSettings limits;
  final KvUsage usage;
  final Budget budget;
  final RefusalLog refusals;

  final AtomicLong lastClientId = new AtomicLong();
  final Map<Long, ClientState> connected = new ConcurrentSkipListMap<>();
  final AtomicInteger blocked = new AtomicInteger();
  final PendingSubscriptions pendingSubscriptions = new PendingSubscriptions();
  final String runId = newRunId();
  final long startedNanos = System.nanoTime();
  volatile Users users;
  volatile IntSupplier clusterVersion = () -> ClusterVersion.OF_PROGRAM;
  volatile LoadingGate gate = LoadingGate.open();
  volatile Census census = NO_PEERS;
  volatile ClientPort sockets;
  volatile int maxEntryBytes = Integer.MAX_VALUE;
  volatile int port;
  volatile int slotsPort;
  volatile int sentinelPort;
  volatile Sentinel sentinel; // null without that port
  volatile Stats stats; // replaced by CONFIG RESETSTAT

  /** True once a WATCH of this node has been answered: from the first one on the store knows. */
  volatile boolean versionsAreKept;

  private final Map<EventExecutor, TurnClient> clients = new ConcurrentHashMap<>();
  private final Map<EventExecutor, LoopWaker> wakers = new ConcurrentHashMap<>();
  private final Supplier<Optional<RaftStatus>> status;
  private final BooleanSupplier removed;
  private volatile Hub hub; // from the first connection on
  private volatile SubscriberReports reports;

  Front(
      GroupClient group,
      RedisSettings settings,
      KvSettings limits,
      KvUsage usage,
      Supplier<Optional<RaftStatus>> status,
      BooleanSupplier removed) {
    this.group = group;
    this.settings = settings;
    this.limits = limits;
    this.usage = usage;
    this.refusals = new RefusalLog(usage.refusals());
    this.stats = new Stats(usage);
    this.status = status;
    this.removed = removed;
    this.budget = Budget.withinHeap(settings.maxBytesInFlight());
  }

  /** Lets commands get LOADING until the store has answered for the first time. */
  void awaitLoading() {
    Supplier<Optional<String>> progress =
        () -> usage.loading().or(() -> status().flatMap(RaftStatus::whyLoading));
    gate = new LoadingGate(new UnlessRemoved(group, removed), progress, System::nanoTime);
  }

  /** The way into the group for the connections of an event loop. */
  GroupClient client(EventExecutor loop) {
    return clients.computeIfAbsent(loop, its -> new TurnClient(group, its, removed));
  }

  /** The one hub of this server, which works on the loop of the first connection. */
  synchronized Hub hub(Loop loop) {
    if (hub == null) {
      GroupClient store = new UnlessRemoved(group, removed);
      hub = new Hub(store, loop);
      reports = new SubscriberReports(store, loop, hub.topics(), new SecureRandom().nextLong());
    }
    return hub;
  }

  /** For a connection, so the hub exists. */
  Topics topics() {
    return hub.topics();
  }

  SubscriberReports reports() {
    return reports;
  }

  boolean isLongWithoutLeader() {
    return sentinel != null && sentinel.isWithoutLeader();
  }

  Map<String, Long> countSubscribers(List<String> question) {
    return hub == null ? Map.of() : topics().count(question);
  }

  /** Wakes connections of an event loop. */
  LoopWaker waker(EventExecutor loop) {
    return wakers.computeIfAbsent(loop, LoopWaker::new);
  }

  /** True if the store has no room for what may make it grow. */
  boolean isFull() {
    return usage.bytes() > maxBytes() || usage.lackOfRoom().isPresent();
  }

  CommandException whyFull() {
    return usage
        .lackOfRoom()
        .map(why -> CommandException.refusal("OOM command not allowed: " + why + "; not executed"))
        .orElseGet(CommandException::outOfMemory);
  }

  long maxBytes() {
    return usage.maxBytes(limits.maxBytes());
  }

  /** The memory that one script or transaction may take at each member. */
  long memoryOfEntry() {
    return status().isPresent() ? Math.min(maxBytes(), SHARE_OF_HEAP) : maxBytes();
  }

  Optional<SlotMap> slotMap() {
    return group instanceof SlotMap.Source source ? source.slotMap() : Optional.empty();
  }

  /** Empty if each node speaks for the whole store at all its ports. */
  Optional<SlotMap.Divided> divided() {
    return group instanceof SlotMap.Divided source ? Optional.of(source) : Optional.empty();
  }

  int portOf(ClientState client) {
    return client.atSlotsPort ? slotsPort : client.atSentinelPort ? sentinelPort : port;
  }

  /** As HELLO and INFO say it. */
  String mode(int atPort) {
    if (sentinel != null && atPort == sentinelPort) {
      return "sentinel";
    }
    return slotMap().isPresent() ? "cluster" : "standalone";
  }

  ClientLogin login(Channel client) {
    return new ClientLogin(
        users, "store", Optional.of(settings.password()).filter(it -> !it.isEmpty()), client);
  }

  Optional<RaftStatus> status() {
    return status.get();
  }

  private static String newRunId() {
    byte[] id = new byte[20];
    ThreadLocalRandom.current().nextBytes(id);
    return HexFormat.of().formatHex(id);
  }

  private record UnlessRemoved(GroupClient client, BooleanSupplier removed) implements GroupClient {
    @Override
    public String group() {
      return client.group();
    }

    @Override
    public void submit(List<? extends Call> calls) {
      if (removed.getAsBoolean()) {
        calls.forEach(call -> CallOutcomes.fail(call, CallFailure.REMOVED));
      } else {
        client.submit(calls);
      }
    }
  }
}
