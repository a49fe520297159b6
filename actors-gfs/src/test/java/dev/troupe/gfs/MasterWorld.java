package dev.troupe.gfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.CreateRecords;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsMessage.OpenDraft;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.OnBehalf;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The real master in a simulation, with scripted chunkservers and one client. */
public final class MasterWorld implements AutoCloseable {
  private static final Config DEFAULTS = ConfigFactory.load();

  public static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Address CLIENT = SimulatedNetwork.address("client", "client");

  public final Sim sim;
  public final TreeMap<String, ScriptedChunkServer> servers = new TreeMap<>();

  /** All answers that the client got, in order. */
  public final List<Answer> answers = new ArrayList<>();

  /** What the master told last. */
  public MasterStatus status;

  /** The nodes whose chunkservers the master's own node expects. */
  List<String> expected = List.of();

  /** The lowest limit of the other voters. */
  int mostFiles = Integer.MAX_VALUE;

  private final Peers peers =
      new Peers() {

        @Override
        public List<String> expected() {
          return expected;
        }

        @Override
        public int mostFiles() {
          return mostFiles;
        }
      };

  private long lastId;

  public MasterWorld(long seed, int chunkServers) {
    this(seed, chunkServers, "");
  }

  /**
   * @param settings that differ from the defaults, in HOCON
   */
  public MasterWorld(long seed, int chunkServers, String settings) {
    sim = Sim.seeded(seed);
    GfsSettings gfs = GfsSettings.of(ConfigFactory.parseString(settings).withFallback(DEFAULTS));
    sim.node(
        "master",
        world -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          return MasterNode.withOwnStandby(
              new Setup(
                  gfs, network, network, world.random(), now -> status = now, peers, Runnable::run),
              Standby.create(gfs, world.random()));
        });
    sim.node(
        "client",
        world -> {
          world.network().register("client", message -> answers.addAll(unbundle(message)));
          return Behaviors.<GfsMessage.ToMaster>receiveMessage(
              ask -> {
                world.network().send("master", GfsActors.MASTER, ask);
                return Behaviors.same();
              });
        });
    for (int i = 1; i <= chunkServers; i++) {
      ScriptedChunkServer server = new ScriptedChunkServer("s" + i, "rack" + i % 2);
      servers.put(server.node, server);
      sim.node(server.node, world -> server.start(new SimulatedNetwork(world), "master"));
    }
    sim.runUntil(
        "all are registered",
        () -> servers.values().stream().allMatch(server -> server.registered),
        LIMIT);
    sim.runFor(Duration.ofMillis(100));
  }

  /** Sends a request once, and does not wait. */
  public long tell(LongFunction<MasterRequest> request) {
    long id = ++lastId;
    tell(request.apply(id));
    return id;
  }

  void tell(MasterRequest request) {
    tellMaster(OnBehalf.bundled(List.of(request)));
  }

  public void tellMaster(GfsMessage.ToMaster message) {
    sim.node("client").tell(message);
  }

  /** Repeats a request until it is answered. */
  public Answer ask(LongFunction<MasterRequest> request) {
    long id = ++lastId;
    return askAgain(request.apply(id));
  }

  /** The same, for a request that has its number. */
  public Answer askAgain(MasterRequest request) {
    int before = answers.size();
    for (int i = 0; i < 60 && answer(request.id(), before) == null; i++) {
      tell(request);
      long until = sim.now().plusSeconds(1).toNanos();
      sim.runUntil(
          "an answer, or a second",
          () -> answer(request.id(), before) != null || sim.now().toNanos() >= until,
          Duration.ofSeconds(2));
    }
    Answer answer = answer(request.id(), before);
    if (answer == null) {
      throw sim.failure("answers come", "none to " + request);
    }
    return answer;
  }

  private Answer answer(long id, int after) {
    return answers.subList(after, answers.size()).stream()
        .filter(answer -> answer.id() == id)
        .findFirst()
        .orElse(null);
  }

  /** The answers in one message of the master. */
  public static List<Answer> unbundle(Object message) {
    return message instanceof GfsMessage.Answers bundle ? bundle.all() : List.of((Answer) message);
  }

  public static Address client() {
    return CLIENT;
  }

  public FileStatus draft() {
    return draft(0);
  }

  FileStatus draft(int replication) {
    return ((Status) ask(id -> new OpenDraft(CLIENT, id, 0, replication))).file();
  }

  /** A plain file with one chunk of 100 bytes. */
  public FileStatus published(String path, int replication) {
    long fileId = draft(replication).fileId();
    long handle = lease(fileId, 0, 0).handle();
    servers.values().forEach(server -> server.grow(handle, 100));
    servers.values().forEach(server -> server.leases.remove(handle));
    return ((Status) publish(fileId, path, 100)).file();
  }

  /** Where the first chunk of a file is. */
  public ChunkPlace place(FileStatus file) {
    Answer answer = ask(id -> new GfsMessage.Locate(CLIENT, id, file.fileId(), 0, 1));
    return ((GfsMessage.Places) answer).chunks().get(0);
  }

  public FileStatus records(String path) {
    return ((Status) ask(id -> new CreateRecords(CLIENT, id, path, 0, 0))).file();
  }

  /** A chunkserver that has a replica. */
  String holderOf(long handle) {
    return servers.values().stream()
        .filter(server -> server.replicas.containsKey(handle))
        .findFirst()
        .orElseThrow()
        .node;
  }

  public Lease lease(long fileId, int chunk, long failedVersion) {
    return ((Leased) ask(id -> new AskLease(CLIENT, id, fileId, chunk, failedVersion, null)))
        .lease();
  }

  public Answer publish(long fileId, String path, long length) {
    return ask(id -> new Publish(CLIENT, id, fileId, path, length, false));
  }

  public void crashAndRestart(String node) {
    sim.node(node).crash();
    sim.node(node).restart();
  }

  @Override
  public void close() {
    sim.close();
  }
}
