package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.testing.Await;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three voters and thirty further nodes in one JVM. It prints what each step has cost. */
@Tag("soak")
@Timeout(600)
@Tag("cluster")
class ManyNodesTest {
  private static final String CLIENT = "w30";
  private static final int WORDS = 400_000;

  private final long began = System.nanoTime();
  private final Map<String, Long> counts = new TreeMap<>();

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(3)
          .workers(30)
          .config("troupe.gfs.chunk-size = 32 KiB, troupe.mapreduce.return-timeout = 5s")
          .with(MapReduceNode::get);

  @Test
  void countWordsThroughKillsAndRetireThreeWithoutLoss() throws InterruptedException {
    awaitMaster(status -> status.chunkServers().size() == 33);
    report("33 chunkservers have registered");
    String text = text();
    Gfs gfs = cluster.on(CLIENT, GfsNode::get).client();
    await(gfs.writeString("/in", text));
    report(await(gfs.locations("/in")).size() + " chunks are written");

    JobStatus end = countThroughKills();
    assertCounts(CLIENT, end);
    report("the words are counted, with " + end.workers() + " workers");

    List<String> retiring = allHoldersOfOneChunk(await(gfs.locations("/in")));
    retireForGood(retiring);
    report(retiring + " are gone");

    String reader = cluster.mastersNode(); // its client remembers no chunk's place
    assertThat(await(cluster.on(reader, GfsNode::get).client().readString("/in"))).isEqualTo(text);
    assertCounts(reader, end);
    assertThat(await(gfs.locations("/in")))
        .allSatisfy(
            chunk ->
                assertThat(chunk.nodes())
                    .hasSizeGreaterThanOrEqualTo(3)
                    .doesNotContainAnyElementsOf(retiring));
    report("all is read back");
  }

  /** Never more than two are down, so no chunk has lost all its replicas. */
  private JobStatus countThroughKills() throws InterruptedException {
    MapReduceNode jobs = cluster.on(CLIENT, MapReduceNode::get);
    HeldWordCount job = new HeldWordCount();
    String id = await(jobs.submit(job, List.of("/in"), "/out", Map.of("job.reducers", "8"))).job();

    job.mapping.awaitTask();
    List<String> killed = List.of(cluster.mastersNode(), worker(status -> status.begun() > 0));
    killed.forEach(cluster::crash);
    report(killed + " are killed while the job maps");
    job.mapping.open();

    job.reducing.awaitTask();
    cluster.restart(killed.get(0));
    String reducing = worker(status -> status.running() > 0);
    cluster.crash(reducing);
    report(reducing + " is killed while the job reduces");
    job.reducing.open();
    JobStatus end = await(jobs.client().whenEnded(id));
    List.of(killed.get(1), reducing).forEach(cluster::restart);
    return end;
  }

  /** A node without a vote whose worker stands so; waits for one. */
  private String worker(Predicate<WorkerStatus> wanted) {
    while (true) {
      for (String name : cluster.names()) {
        if (mayGo(name)
            && cluster.real().node(name).isUp()
            && cluster.on(name, MapReduceNode::get).workerStatus().filter(wanted).isPresent()) {
          return name;
        }
      }
      awaitMaster(MasterStatus::active); // its next status
    }
  }

  private static boolean mayGo(String name) {
    return name.startsWith("w") && !name.equals(CLIENT);
  }

  /** Without a handover that chunk would be lost. */
  private static List<String> allHoldersOfOneChunk(List<FileChunk> chunks) {
    return chunks.stream()
        .map(FileChunk::nodes)
        .filter(nodes -> nodes.size() == 3 && nodes.stream().allMatch(ManyNodesTest::mayGo))
        .findFirst()
        .orElseThrow();
  }

  private void retireForGood(List<String> names) {
    GfsNode gfs = cluster.on(CLIENT, GfsNode::get);
    names.stream()
        .map(name -> gfs.retire(name, Duration.ofMinutes(3)))
        .toList()
        .forEach(Await::await);
    names.forEach(cluster::crash);
  }

  private void awaitMaster(Predicate<MasterStatus> wanted) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    for (String voter : List.of("n1", "n2", "n3")) {
      if (cluster.real().node(voter).isUp()) {
        cluster
            .on(voter, GfsNode::get)
            .onMasterStatus(
                status -> {
                  if (wanted.test(status)) {
                    seen.complete(null);
                  }
                });
      }
    }
    assertThat(seen).succeedsWithin(Duration.ofMinutes(2));
  }

  private String text() {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder();
    for (int i = 1; i <= WORDS; i++) {
      String word =
          random.ints(2, 'a', 'z' + 1).mapToObj(Character::toString).reduce("wo", String::concat);
      counts.merge(word, 1L, Long::sum);
      text.append(word).append(i % 10 == 0 ? '\n' : ' ');
    }
    return text + HeldWordCount.HOLD + "\n";
  }

  private void assertCounts(String node, JobStatus end) {
    List<String> expected =
        counts.keySet().stream().map(word -> word + "\t" + counts.get(word)).toList();
    assertThat(await(cluster.on(node, MapReduceNode::get).outputLines(end)))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  private void report(String step) {
    ManagementFactory.getMemoryMXBean().gc();
    System.out.printf(
        "many nodes: %5.1f s, %4d threads, %4d MB of heap: %s%n",
        (System.nanoTime() - began) / 1e9,
        ManagementFactory.getThreadMXBean().getThreadCount(),
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1_000_000,
        step);
  }
}
