package dev.troupe.shards;

import dev.troupe.raft.Call;
import dev.troupe.raft.CallFailure;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.SessionOpened;
import dev.troupe.raft.SimulatedMember;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.kv.ReplyWalk;
import dev.troupe.raft.kv.keyspace.OfSlots;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.shards.node.GroupHost;
import dev.troupe.shards.node.HostSetup;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.tx.sim.World;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Three voters with a store that begins as one group. */
final class StoreWorld extends World {
  static final Map<String, String> NODES = Map.of("n1", "n1", "n2", "n2", "n3", "n3");

  /** As between real nodes. */
  private static final int FRAME_BYTES = 2 << 20;

  private static final String SETTINGS =
      SimulatedGroup.SETTINGS
          + """
          troupe.raft { client.request-timeout = 1s, snapshot.log-bytes = 8 KiB, membership.founding-wait = 2s }
          troupe.shards { transfer-pause = 5ms, retry-interval = 20ms, check-interval = 150ms, resolve-after = 200ms }
          troupe.shards.replace-after = 7s
          """;

  /** A call without a reply. */
  static final class CallFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    final CallFailure why;

    CallFailed(CallFailure why) {
      super(why.name(), null, false, false);
      this.why = why;
    }
  }

  /** What a node asks of a group; it is lost unless it is sent on. */
  record Asked(String node, String group, ShardMessage request, Call call, GroupClient client) {
    void send() {
      client.submit(call);
    }
  }

  /** The members that can leave a node, by node and group. */
  final Map<String, Map<String, MovableMember>> movables = new TreeMap<>();

  /** Groups whose messages are all lost. */
  final Set<String> down = new HashSet<>();

  /** Those that the {@link GroupHost}s take for the voters. */
  final Map<String, String> voters = new TreeMap<>(NODES);

  final Map<String, KvUsage> usage = new TreeMap<>();
  final GroupWatch watch = new GroupWatch(this);
  private final RouterWatch routers = new RouterWatch(this);
  Consumer<Asked> onAsked = Asked::send;

  private final Map<String, ShardedStore> stores = new HashMap<>();
  private final Map<String, Map<String, Map<String, String>>> remembered = new HashMap<>();

  private final boolean hosts;

  /**
   * With further nodes that have no vote, and a {@link GroupHost} on each node.
   *
   * @param settings override the usual ones
   */
  StoreWorld(long seed, String replay, List<String> others, String settings) {
    super(
        seed,
        SimSettings.defaults()
            .withMaxMessageBytes(FRAME_BYTES)
            .withNodeConfig(SETTINGS + settings)
            .withReplayHint(replay));
    hosts = !others.isEmpty();
    SimulatedGroup.MEMBERS.forEach(this::add);
    others.forEach(this::add);
  }

  void add(String node) {
    addNode(node, this::start);
  }

  /** Its next incarnation begins with nothing. */
  void replaceDisk(String node) {
    remembered.remove(node);
    sim.node(node).replaceDisk();
  }

  private void start(ActorContext<?> root, SimNodeContext node) {
    String name = node.nodeName();
    ActorSystem<?> system = root.getSystem();
    if (node.random().nextInt(4) == 0) {
      remembered.remove(name); // it must find its groups by the logs alone, too
    }
    Map<String, Map<String, String>> known =
        remembered.computeIfAbsent(name, any -> new TreeMap<>(Map.of(Shards.FIRST_GROUP, NODES)));
    Map<String, MovableMember> movable = new TreeMap<>();
    movables.put(name, movable);
    ShardSetup.Members members =
        (group, founders, machine) -> {
          known.put(group, founders);
          MovableMember member = startMember(system, node, group, founders, machine);
          if (!NODES.containsKey(name) || !Shards.staysOnVoters(group)) {
            movable.put(group, member);
          }
          return new Tapped(name, member.client());
        };
    usage.put(name, new KvUsage());
    ShardSettings settings = ShardSettings.of(system.settings().config());
    stores.put(
        name,
        ShardedStore.start(
            system,
            new ShardSetup(
                settings,
                SimulatedMember.clock(node),
                node.random(),
                usage.get(name),
                known,
                members)));
    if (hosts) {
      startHost(system, node, movable);
    }
  }

  private MovableMember startMember(
      ActorSystem<?> system,
      SimNodeContext node,
      String group,
      Map<String, String> founders,
      Supplier<StateMachine> machine) {
    String name = node.nodeName();
    Supplier<StateMachine> watched = () -> watch.over(name, group, machine.get());
    GroupSpec spec =
        founders.containsKey(name)
            ? new GroupSpec(group, name, founders, watched)
            : GroupSpec.joining(group, name, Map.of(name, name), watched);
    // n3 saves no rounds, so both kinds of member are played.
    boolean savesRounds = !group.equals(Shards.CONTROLLER) && !name.equals("n3");
    return SimulatedMember.startMovable(
        system,
        node,
        spec,
        () -> !down.contains(group),
        savesRounds,
        watch.hosting.of(name, group));
  }

  private void startHost(
      ActorSystem<?> system, SimNodeContext node, Map<String, MovableMember> movable) {
    String name = node.nodeName();
    HostSetup setup =
        new HostSetup(
            name,
            name,
            NODES.containsKey(name),
            HostSetup.Settings.of(system.settings().config()),
            movable,
            () -> voters,
            (to, message) -> node.network().send(to, GroupHost.NAME, message),
            status -> {});
    var host = GroupHost.create(stores.get(name).known(), setup);
    node.network()
        .register(GroupHost.NAME, system.systemActorOf(host, GroupHost.NAME, Props.empty()));
  }

  /** Whether a node has neither keys nor snapshots. */
  boolean isEmpty(String node) {
    return usage.get(node).figures(0).bytes() == 0
        && sim.node(node).files().list().stream().noneMatch(file -> file.endsWith(".snapshot"));
  }

  /** Waits until no group has an order left, and no shard has to move. */
  Hosting awaitMoves() {
    awaitTransfers();
    return until(
        "all members arrive",
        () -> admin(sim.anyNode().name(), ShardAdmin::hosting),
        now -> now.moving().isEmpty());
  }

  <T> CompletionStage<T> admin(String node, Function<ShardAdmin, CompletionStage<T>> work) {
    return on(node, () -> work.apply(stores.get(node).admin()));
  }

  /** Of the node's present incarnation, for its own tasks. */
  GroupClient store(String node) {
    return stores.get(node);
  }

  CompletableFuture<byte[]> call(String node, byte[] command) {
    KvOp op = KvCommand.op(command);
    return submit(
        node,
        new Ask(
            op.isQuery() && op != KvOp.WATCH ? Call.Kind.READ : Call.Kind.WRITE,
            command,
            0,
            0,
            new Object()));
  }

  CompletableFuture<byte[]> submit(String node, Ask ask) {
    return on(
        node,
        () -> {
          stores.get(node).submit(ask);
          return ask.reply;
        });
  }

  /** Opens or resumes the session at this node, and sends the command with its number. */
  CompletableFuture<byte[]> numbered(
      String node, String session, boolean resumeOnly, long sequence, byte[] command) {
    return submit(
            node,
            new Ask(
                Call.Kind.OPEN_SESSION, Call.sessionName(session, resumeOnly), 0, 0, new Object()))
        .thenCompose(
            opened ->
                submit(
                    node,
                    new Ask(
                        Call.Kind.WRITE,
                        command,
                        SessionOpened.fromBytes(opened).session(),
                        sequence,
                        new Object())));
  }

  Placement awaitTransfers() {
    return until(
        "all shards arrive",
        () -> admin(sim.anyNode().name(), ShardAdmin::placement),
        now -> now.transfers().isEmpty());
  }

  /** A key with this name in it, of the shard. */
  static String key(int shard, String name) {
    return IntStream.iterate(0, tag -> tag + 1)
        .mapToObj(tag -> "{" + tag + "}" + name)
        .filter(key -> Shards.of(bytes(key)) == shard)
        .findFirst()
        .orElseThrow();
  }

  static byte[] command(KvOp op, String... arguments) {
    return KvCommand.encode(op, Stream.of(arguments).map(StoreWorld::bytes).toArray(byte[][]::new));
  }

  /** EVAL as a node proposes it. The first words are the declared keys. */
  static byte[] script(int flags, String source, int keys, String... words) {
    int any = 1 << 20;
    byte[] limits =
        ByteBuffer.allocate(20)
            .putInt(1024)
            .putInt(any)
            .putInt(1024)
            .putInt(2 * any)
            .putInt(2 * any)
            .array();
    byte[][] arguments =
        Stream.concat(Stream.of(limits, bytes(source)), Stream.of(words).map(StoreWorld::bytes))
            .toArray(byte[][]::new);
    return KvCommand.encode(KvOp.EVAL, flags, keys, 0, arguments);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** A bulk string's value, nothing for null, else the reply's line. */
  static String text(byte[] reply) {
    String all = new String(reply, 0, reply.length - 2, StandardCharsets.ISO_8859_1);
    return reply[0] == '$' ? all.substring(all.indexOf('\n') + 1) : reply[0] == '_' ? "" : all;
  }

  static List<String> texts(byte[] array) {
    return ReplyWalk.elements(array).stream().map(StoreWorld::text).toList();
  }

  static final class Ask extends Call implements OfSlots {
    IntPredicate slots = slot -> true;
    boolean mayBeLarge;
    private final CompletableFuture<byte[]> reply = new CompletableFuture<>();
    private final Object source;

    Ask(Kind kind, byte[] payload, long session, long sequence, Object source) {
      super(kind, payload, session, sequence, Math.max(0, sequence - 1));
      this.source = source;
    }

    @Override
    public boolean mayBeLarge() {
      return mayBeLarge;
    }

    @Override
    public IntPredicate slots() {
      return slots;
    }

    @Override
    public Object source() {
      return source;
    }

    @Override
    protected void onReply(byte[] bytes) {
      reply.complete(bytes);
    }

    @Override
    protected void onFailure(CallFailure why) {
      reply.completeExceptionally(new CallFailed(why));
    }
  }

  private final class Tapped implements GroupClient {
    private final String node;
    private final GroupClient client;

    Tapped(String node, GroupClient client) {
      this.node = node;
      this.client = client;
    }

    @Override
    public String group() {
      return client.group();
    }

    @Override
    public void submit(List<? extends Call> calls) {
      for (Call call : calls) {
        if (Wire.isMessage(call.payload())) {
          Asked asked = new Asked(node, group(), Wire.message(call.payload()), call, client);
          routers.see(asked);
          onAsked.accept(asked);
        } else {
          client.submit(call);
        }
      }
    }
  }
}
