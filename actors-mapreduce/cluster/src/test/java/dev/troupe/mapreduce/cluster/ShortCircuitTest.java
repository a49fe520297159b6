package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.zip.GZIPOutputStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tasks that read their node's replica, and whose output is saved while they run. */
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("cluster")
class ShortCircuitTest {
  private static final int CHUNK = 2 << 20;

  /** Whether the next reducer that has emitted everything ends well. */
  private static final BlockingQueue<Boolean> ENDS = new LinkedBlockingQueue<>();

  @RegisterExtension
  static final TroupeCluster cluster =
      TroupeCluster.ofVoters(1)
          .workers(1)
          .config(
              """
              troupe.masters { journal-plugin = troupe.journal, snapshot-plugin = troupe.snapshot-store }
              troupe.gfs.replication = 2
              troupe.gfs.chunkserver.scrub.bytes-per-second = 0
              troupe.gfs.master.garbage-delay = 1s
              """)
          .configOfNode(name -> "troupe.cluster.mapreduce.worker = " + name.equals("n1"))
          .with(MapReduceNode::get);

  private final List<String> expected = new ArrayList<>();
  private Gfs gfs;
  private MapReduceNode jobs;
  private long length;
  private long readBefore;

  /** Writes each line behind its offset. */
  static final class Offsets implements Job, Mapper<Long, String, Long, String> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Offsets.class).reducer(Held.class).reducers(1);
    }

    @Override
    public void map(Long offset, String line, Context<Long, String> context) {
      context.emit(offset, line);
    }
  }

  static final class Held implements Reducer<Long, String, Long, String> {
    @Override
    public void reduce(Long offset, Iterable<String> lines, Context<Long, String> context) {
      lines.forEach(line -> context.emit(offset, line));
    }

    @Override
    public void end(Context<Long, String> context) throws InterruptedException {
      assertThat(ENDS.take()).isTrue();
    }
  }

  /** Begins with an empty chunkserver. The last split reaches a little into a fourth chunk. */
  @BeforeEach
  void writeInput() {
    ENDS.clear();
    gfs = cluster.on("n1", GfsNode::get).client();
    jobs = cluster.on("n1", MapReduceNode::get);
    GfsNode node = cluster.on("n1", GfsNode::get);
    Await.until("both chunkservers", () -> node.masterStatus().chunkServers().size() == 2);
    for (FileStatus earlier : await(gfs.list("/"))) {
      if (!earlier.path().equals(JobPaths.ROOT)) {
        await(gfs.deleteForGood(earlier.path(), true));
      }
    }
    readBefore = awaitServer(now -> now.replicas() == 0 && now.usedBytes() == 0).readBytes();
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder();
    while (text.length() < 3 * CHUNK + 50_000) {
      String line = Long.toString(random.nextLong()).repeat(random.nextInt(1, 50));
      expected.add(text.length() + "\t" + line);
      text.append(line).append(random.nextBoolean() ? "\n" : "\r\n");
    }
    length = text.length();
    await(
        Source.single(ByteString.fromString(text.toString()))
            .runWith(
                gfs.write("/in", WriteOptions.create().withChunkSize(CHUNK)),
                cluster.system("n1")));
  }

  @Test
  void mapTasksSpareTheChunkserverAndOutputArrivesBeforeItsTaskEnds() throws InterruptedException {
    CompletionStage<JobStatus> job = submit(1);
    ChunkServerStatus during = awaitServer(now -> now.usedBytes() >= length + 2L * CHUNK);
    assertThat(during.readBytes() - readBefore).isLessThan(CHUNK);
    ENDS.add(true);
    assertOutput(job);
  }

  @Test
  void aPackedFileIsReadFromTheReplicaToo() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    SplittableRandom random = new SplittableRandom(2);
    expected.clear();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      for (int offset = 0; offset < 3 * CHUNK; offset += 17) {
        String line = HexFormat.of().toHexDigits(random.nextLong());
        expected.add(offset + "\t" + line);
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    await(
        Source.single(ByteString.fromArray(packed.toByteArray()))
            .runWith(gfs.write("/packed", WriteOptions.create()), cluster.system("n1")));

    CompletionStage<JobStatus> job = submit("/packed", 1);

    long withOutput = length + packed.size() + 2L * CHUNK;
    assertThat(awaitServer(now -> now.usedBytes() >= withOutput).readBytes() - readBefore)
        .isLessThan(CHUNK);
    assertThat(packed.size()).isGreaterThan(CHUNK);
    ENDS.add(true);
    assertOutput(job);
  }

  @Test
  @Order(Integer.MAX_VALUE) // the master goes on mending the chunk
  void aDamagedReplicaCostsNoAttempt() throws IOException {
    String handle = await(gfs.locations("/in")).get(1).handle();
    Path replica = cluster.on("n1", ClusterNode::get).folder("gfs").resolve(handle + ".chunk");
    try (RandomAccessFile file = new RandomAccessFile(replica.toFile(), "rw")) {
      assertThat(file.length()).isEqualTo(CHUNK);
      file.seek(CHUNK / 2);
      file.write('x');
    }
    ENDS.add(true);
    assertOutput(submit(1));
  }

  @Test
  void whatAFailedAttemptHasSavedIsNeitherUsedNorKept() throws InterruptedException {
    CompletionStage<JobStatus> job = submit(2);
    awaitServer(now -> now.usedBytes() >= length + 2L * CHUNK);
    ENDS.add(false);
    ENDS.add(true);
    assertOutput(job);
    await(gfs.deleteForGood("/out", true));
    await(gfs.deleteForGood("/in", false));
    awaitServer(now -> now.replicas() == 0);
  }

  private CompletionStage<JobStatus> submit(int attempts) {
    return submit("/in", attempts);
  }

  private CompletionStage<JobStatus> submit(String input, int attempts) {
    Map<String, String> parameters = Map.of("job.attempts", Integer.toString(attempts));
    return jobs.submit(new Offsets(), List.of(input), "/out", parameters)
        .thenCompose(begun -> jobs.client().whenEnded(begun.job()));
  }

  private void assertOutput(CompletionStage<JobStatus> job) {
    assertThat(await(jobs.outputLines(await(job))).equals(expected)).as("all lines, once").isTrue();
  }

  private ChunkServerStatus awaitServer(Predicate<ChunkServerStatus> wanted) {
    return Await.value(
            "the chunkserver's status",
            Await.LIMIT,
            cluster.on("n1", GfsNode::get)::chunkServerStatus,
            status -> status.filter(wanted).isPresent())
        .orElseThrow();
  }
}
