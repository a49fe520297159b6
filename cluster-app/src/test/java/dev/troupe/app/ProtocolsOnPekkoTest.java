package dev.troupe.app;

import static dev.troupe.testing.Await.await;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.protocol.MapReduceMessage;
import dev.troupe.net.DataLane;
import dev.troupe.net.Fenced;
import dev.troupe.tx.TxNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Runs four systems between members, and looks at each message that arrives on a data lane. */
@Tag("slow")
@Timeout(300)
@Isolated("all lanes of the JVM share one logger")
@Tag("node")
@Tag("cluster")
class ProtocolsOnPekkoTest {
  private static final String SETTINGS =
      """
      troupe.tx { tables = [orders, stock], time-limit = 60s }
      troupe.mapreduce { slots = 1, shuffle.local-reads = off }
      troupe.net.between-members = %s
      """;

  /** By the name of the class, how many came. */
  private final Map<String, Integer> bulkOnLane = new ConcurrentSkipListMap<>();

  private final Map<String, Integer> protocolOnLane = new ConcurrentSkipListMap<>();
  private long onRemoting;

  @Test
  void betweenMembersTheLaneCarriesNothingButBulk() throws IOException {
    runAllSystems("cluster");

    assertThat(protocolOnLane).isEmpty();
    assertThat(bulkOnLane)
        .containsKeys(GfsMessage.Push.class.getName(), PetalMessage.Order.class.getName());
    assertThat(bulkOnLane).containsKey(MapReduceMessage.OutputBatch.class.getName());
    assertThat(onRemoting).isPositive();
  }

  @Test
  void theSettingPutsEachProtocolOnTheLane() throws IOException {
    runAllSystems("lane");

    for (String system : List.of("gfs", "mapreduce", "frangipani.petal", "frangipani.lock", "tx")) {
      assertThat(protocolOnLane.keySet())
          .as(system)
          .anyMatch(type -> type.startsWith("dev.troupe." + system + "."));
    }
    assertThat(onRemoting).isZero();
  }

  /** This test's own list: what carries bytes of chunks, of the shuffle, or of Petal's blocks. */
  private static boolean isBulk(Object message) {
    return message instanceof GfsMessage.Push
        || message instanceof GfsMessage.BytesToVerify
        || (message instanceof GfsMessage.Bytes read && read.bytes().length > 0)
        || (message instanceof MapReduceMessage.OutputBatch batch && batch.bytes().length > 0)
        || (message instanceof PetalMessage.Request request
            && request.access() instanceof PetalMessage.Write write
            && !write.puts().isEmpty())
        || (message instanceof PetalMessage.Order order
            && order.task() instanceof PetalMessage.Apply apply
            && hasBlocks(apply.versions()))
        || (message instanceof PetalMessage.Reply reply && hasBlocks(reply.versions()))
        || (message instanceof PetalMessage.Result result && hasBlocks(result.versions()));
  }

  private static boolean hasBlocks(List<Version> versions) {
    return versions.stream().map(Version::bytes).anyMatch(b -> b != null && b.length > 0);
  }

  private void count(Object message) {
    if (message instanceof Fenced fenced) {
      count(fenced.message());
    } else {
      (isBulk(message) ? bulkOnLane : protocolOnLane)
          .merge(message.getClass().getName(), 1, Integer::sum);
    }
  }

  private void runAllSystems(String path) throws IOException {
    try (TroupeCluster cluster =
            TroupeCluster.ofVoters(3).workers(1).config(SETTINGS.formatted(path)).start();
        LaneTap tap = new LaneTap()) {
      List<ClusterNode> nodes =
          cluster.names().stream().map(name -> cluster.on(name, ClusterNode::get)).toList();
      // A process that the directory does not list yet is served on the lane.
      var known = nodes.stream().map(node -> knows(node, nodes.size())).toList();
      await(CompletableFuture.allOf(known.toArray(CompletableFuture<?>[]::new)));
      tap.start();
      for (ClusterNode node : nodes) {
        MapReduceNode.get(node.system());
        FrangipaniNode.get(node.system());
        TxNode.get(node.system());
      }
      countWords(cluster);
      shareAFile(cluster);
      commitAtTwoTables(cluster.on("w1", TxNode::get));
      onRemoting = nodes.stream().mapToLong(node -> node.remotingCounters().messagesIn()).sum();
    }
    System.out.printf(
        "remoting: %s%nlane, bulk: %s%nlane, other: %s%n", onRemoting, bulkOnLane, protocolOnLane);
  }

  private static CompletableFuture<Void> knows(ClusterNode node, int count) {
    CompletableFuture<Void> all = new CompletableFuture<>();
    node.directory()
        .subscribe(
            nodes -> {
              if (nodes.size() == count) {
                all.complete(null);
              }
            });
    return all;
  }

  /** Each of the four reduce tasks has words, and a node has one slot: so the shuffle travels. */
  private static void countWords(TroupeCluster cluster) {
    List<String> words =
        IntStream.range(0, 200)
            .mapToObj(n -> "%c%c".formatted('a' + n / 26, 'a' + n % 26))
            .toList();
    await(cluster.on("w1", GfsNode::get).client().writeString("/in", String.join("\n", words)));
    MapReduceNode jobs = cluster.on("w1", MapReduceNode::get);
    String job = await(jobs.submit(new WordCount(), "/in", "/out")).job();
    JobStatus end = await(jobs.client().whenEnded(job));
    List<String> lines = await(jobs.outputLines(end));
    assertThat(lines)
        .containsExactlyInAnyOrderElementsOf(words.stream().map(word -> word + "\t1").toList());
  }

  /** The reader revokes the writer's lock. */
  private static void shareAFile(TroupeCluster cluster) throws IOException {
    String text = "shared\n".repeat(50_000);
    Files.writeString(
        cluster.on("w1", FrangipaniNode::get).files().getPath("/a"), text, CREATE, WRITE, SYNC);
    assertThat(cluster.on("n1", FrangipaniNode::get).files().getPath("/a")).hasContent(text);
  }

  /** The value is larger than an envelope, and no bulk. */
  private static void commitAtTwoTables(TxNode node) {
    byte[] value = new byte[200_000];
    await(
        node.transactions()
            .run(
                tx -> {
                  tx.put(node.table("orders"), "k", value);
                  tx.put(node.table("stock"), "k", value);
                  return CompletableFuture.completedFuture(null);
                }));
    Map<String, byte[]> rows =
        await(node.transactions().read(at -> at.scan(node.table("stock"), "a", "z")));
    assertThat(rows).containsEntry("k", value);
  }

  /** The lanes log each message that arrives; it is the last argument of the line. */
  private final class LaneTap extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger log = (Logger) LoggerFactory.getLogger(DataLane.class);

    LaneTap() {
      log.setLevel(Level.TRACE);
      log.setAdditive(false);
      log.addAppender(this);
    }

    @Override
    protected void append(ILoggingEvent event) {
      if (event.getLevel().equals(Level.TRACE)) {
        Object[] arguments = event.getArgumentArray();
        count(arguments[arguments.length - 1]);
      }
    }

    @Override
    public void close() {
      log.detachAppender(this);
      log.setAdditive(true);
      log.setLevel(null);
    }
  }
}
