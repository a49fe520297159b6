package dev.troupe.gfs;

import static dev.troupe.testing.Await.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.log.OperationLog;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkTable;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespaceEditor;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import dev.troupe.net.NodeClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;

/**
 * Prints what a large namespace costs the master: heap, pauses during a checkpoint, a start, a
 * takeover and a snapshot. Its argument is the number of files, ten million by default, which need
 * {@code -Xmx6g}. Each has one chunk on three of a hundred chunkservers, and is one of a thousand
 * in its folder. The voters share this JVM, and no chunkserver reports those chunks to them.
 */
final class MasterFigures {
  private static final int SERVERS = 100;
  private static final int IN_A_FOLDER = 1_000;
  private static final int CALLS_BEFORE = 1_000;
  private static final int TAKEOVERS = 5;

  private static final String SETTINGS =
      """
      troupe.gfs.master { files = 100000000, snapshot-events = %s }
      troupe.gfs.client.time-limit = 10 minutes
      """
          .formatted(CALLS_BEFORE);

  private static final String LOCAL =
      "troupe.masters { journal-plugin = troupe.journal, snapshot-plugin = troupe.snapshot-store }";

  /** What the first masters begin with; null when nodes are to read it from their checkpoint. */
  private final AtomicReference<Metadata> built = new AtomicReference<>();

  private int calls;

  private MasterFigures() {}

  public static void main(String[] args) {
    MasterFigures figures = new MasterFigures();
    figures.build(args.length == 0 ? 10_000_000 : Integer.parseInt(args[0]));
    try (TroupeCluster one = figures.cluster(1).config(LOCAL).start()) {
      figures.checkpoint("local journal", one);
    }
    try (TroupeCluster three = figures.cluster(3).start()) {
      figures.checkpoint("replicated journal", three);
      figures.takeovers(three);
      figures.snapshot(three);
    }
  }

  private void build(int files) {
    GfsSettings settings = GfsSettings.of(ConfigFactory.load());
    List<String> nodes = IntStream.range(0, SERVERS).mapToObj(i -> "s" + i).toList();
    long empty = usedHeap();
    Metadata state = state(files, nodes);
    long durable = usedHeap() - empty;
    Servers servers = locations(settings, state, nodes);
    long all = usedHeap() - empty;
    say(
        "%,d files take %d bytes of heap each, of which their places on %d servers take %d",
        files, all / files, servers.all().size(), (all - durable) / files);
    for (GfsEvent event :
        List.of(
            new GfsEvent.Renamed("/data", "/a"),
            new GfsEvent.Hidden(state.nextFileId(), "/data"))) {
      long began = System.nanoTime();
      state.after(event, 1);
      say("%s, the folder of all: %.1f ms", event.getClass().getSimpleName(), millis(began));
    }
    built.set(state);
  }

  /** Writes the rows that five events for each file would leave, in a quarter of their time. */
  private static Metadata state(int files, List<String> nodes) {
    Random random = new Random(1);
    NamespaceEditor edit = new NamespaceEditor(Namespace.EMPTY.tables());
    long base = 1_234_567_890L << 32;
    for (int done = 0; done < files; done += IN_A_FOLDER) {
      FolderRow folder = FolderRow.made(edit.nextFolderId(), 0);
      FolderRow.Totals below = FolderRow.Totals.NONE;
      for (int i = done; i < Math.min(files, done + IN_A_FOLDER); i++) {
        long id = base + i + 1;
        edit.put(
            FileRow.created(id, FileKind.PLAIN, 64 << 20, 3, 1_700_000_000_000L + 20L * i)
                .sized(random.nextInt(1, 64 << 20), 1, id));
        below =
            below.plus(
                edit.link(new Namespace.Entry(id, 0), folder.id(), "part-" + i + ".parquet"), 1);
        List<String> holders =
            random.ints(0, SERVERS).distinct().limit(3).mapToObj(nodes::get).toList();
        edit.change(tables -> ChunkTable.withNew(tables, new ChunkEntry(id, id, 0, 1, 1), holders));
      }
      edit.put(folder.grown(below, 32));
      edit.place(
          new Namespace.Entry(0, folder.id()),
          NamespacePath.of("/data/day-" + done / IN_A_FOLDER),
          0);
    }
    return new Metadata(edit.names(), List.of(), List.of(), base + files, base + files, List.of());
  }

  private static Servers locations(GfsSettings settings, Metadata state, List<String> nodes) {
    Servers servers = new Servers(settings);
    for (String node : nodes) {
      servers.admit(servers.create(new Address(node, "", 0, GfsActors.CHUNK_SERVER), 1, ""), 0);
    }
    for (ChunkEntry chunk : state.chunks().after(0)) {
      ReplicaReport replica = new ReplicaReport(chunk.handle(), 1, 32 << 20);
      state.holders().of(chunk).forEach(node -> servers.get(node).keep(replica));
    }
    return servers;
  }

  private TroupeCluster cluster(int voters) {
    return TroupeCluster.ofVoters(voters).config(SETTINGS).with(this::startNode);
  }

  private void startNode(ActorSystem<?> system) {
    if (built.get() == null) {
      GfsNode.get(system);
      return;
    }
    GfsSettings settings = GfsSettings.of(system.settings().config());
    var standby =
        system.systemActorOf(Standby.create(settings, built::get), "standby", Props.empty());
    ClusterNode.get(system)
        .masters()
        .host(
            GfsNode.ROLE,
            GfsActors.MASTER,
            run ->
                MasterNode.create(
                    new Setup(
                        settings,
                        run.network(),
                        NodeClock.system(),
                        new Random(2),
                        status -> {},
                        Peers.NONE,
                        Runnable::run),
                    standby));
  }

  /**
   * One client makes folder after folder, each an event, until the first checkpoint is complete.
   */
  private void checkpoint(String journal, TroupeCluster cluster) {
    ActorSystem<?> system = cluster.system(cluster.mastersNode());
    ClusterNode node = ClusterNode.get(system);
    try (Gfs gfs = Gfs.connect(system, node.network(), List.of(node.address(GfsActors.MASTER)))) {
      List<Double> before = change(gfs, CALLS_BEFORE - 10);
      long began = System.nanoTime();
      List<Double> during = new ArrayList<>();
      for (CompletableFuture<Boolean> complete = isComplete(system); !complete.getNow(false); ) {
        during.addAll(change(gfs, 20));
        complete = complete.isDone() && !complete.join() ? isComplete(system) : complete;
      }
      say("%s: the checkpoint takes %,.0f ms", journal, millis(began));
      say("  changes before it: %s", spread(before.subList(before.size() / 2, before.size())));
      say("  changes during it: %s", spread(during));
    }
  }

  private CompletableFuture<Boolean> isComplete(ActorSystem<?> system) {
    CompletableFuture<Boolean> found = new CompletableFuture<>();
    Behavior<Object> asking =
        Behaviors.setup(
            context -> {
              new OperationLog(context).load(OperationLog.CHECKPOINTS, 0, Long.MAX_VALUE);
              return Behaviors.receiveMessage(
                  answer -> {
                    found.complete(
                        answer instanceof LoadSnapshotResult result
                            && result.snapshot().isDefined());
                    return Behaviors.stopped();
                  });
            });
    system.systemActorOf(asking, "asking-" + ++calls, Props.empty());
    return found;
  }

  private void takeovers(TroupeCluster cluster) {
    cluster.names().forEach(cluster::crash);
    built.set(null);
    long began = System.nanoTime();
    cluster.names().forEach(cluster::restart);
    await(client(cluster, cluster.mastersNode()).stat("/data/day-0/part-0.parquet"));
    double start = millis(began);
    say("a start of all three voters from the checkpoint: %,.0f ms", start);
    for (int round = 0; round < TAKEOVERS; round++) {
      String victim = cluster.mastersNode();
      Gfs gfs = client(cluster, cluster.names().get(victim.equals(cluster.names().get(0)) ? 1 : 0));
      // A node that has just started is no standby until it has read the checkpoint.
      for (began = System.nanoTime(); millis(began) < start / 2; ) {
        change(gfs, 20);
      }
      began = System.nanoTime();
      cluster.crash(victim);
      change(gfs, 1);
      say("from the master's crash to the next change: %,.0f ms", millis(began));
      cluster.restart(victim);
    }
  }

  private void snapshot(TroupeCluster cluster) {
    Gfs gfs = client(cluster, cluster.mastersNode());
    long began = System.nanoTime();
    CompletableFuture<?> copied = gfs.snapshot("/data", "/copy").toCompletableFuture();
    List<Double> during = new ArrayList<>();
    while (!copied.isDone()) {
      during.addAll(change(gfs, 1));
    }
    await(copied);
    say("a snapshot of all files takes %,.0f ms", millis(began));
    say("  changes during it: %s", spread(during));
  }

  private static Gfs client(TroupeCluster cluster, String node) {
    return cluster.on(node, GfsNode::get).client();
  }

  private List<Double> change(Gfs gfs, int times) {
    List<Double> millis = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      long began = System.nanoTime();
      await(gfs.mkdirs("/data/day-0/made-" + ++calls));
      millis.add(millis(began));
    }
    return millis;
  }

  private static String spread(List<Double> millis) {
    List<Double> sorted = millis.stream().sorted().toList();
    int count = sorted.size();
    return String.format(
        Locale.ROOT,
        "%,d; median %.1f ms, 99th percentile %.1f ms, longest %.0f ms",
        count,
        sorted.get(count / 2),
        sorted.get(count * 99 / 100),
        sorted.get(count - 1));
  }

  private static double millis(long beganNanos) {
    return (System.nanoTime() - beganNanos) / 1e6;
  }

  private static long usedHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
