package dev.troupe.mapreduce.formats;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Map tasks read Parquet from their node's replicas, and from others where those fail. */
@Timeout(180)
@Tag("slow")
@Tag("cluster")
class OwnReplicaTest {
  private static final int CHUNK = 2 << 20;
  private static final int ROWS = 300_000;

  /** The bytes in the worker's folder when a mapper has last begun. */
  private static volatile long copied;

  private static volatile Path workerFolder;

  /** Runs when the next mapper has seen its first row. */
  private static volatile Runnable meanwhile;

  @RegisterExtension
  final TroupeCluster cluster =
      TroupeCluster.ofVoters(1)
          .workers(1)
          .config(
              """
              troupe.gfs.replication = 2
              troupe.gfs.chunkserver.scrub.bytes-per-second = 0
              """)
          .configOfNode(name -> "troupe.cluster.mapreduce.worker = " + name.equals("n1"))
          .with(MapReduceNode::get);

  private final AtomicInteger runs = new AtomicInteger();
  private long expected;

  record Row(long a, long b, long c) {}

  /** Counts a digest of the rows. */
  static final class Digest implements Job, Mapper<Long, Row, Long, Long> {
    @Override
    public void define(JobBuilder job) {
      job.input(InputKind.TABLE).mapper(Digest.class).mapOnly();
    }

    @Override
    public void map(Long number, Row row, Context<Long, Long> context) throws IOException {
      if (number == 0) {
        try (Stream<Path> files = Files.walk(workerFolder)) {
          copied = files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum();
        }
        meanwhile.run();
      }
      context.count("digest", digest(number, row));
    }
  }

  private static long digest(long number, Row row) {
    return (number ^ row.a ^ (3 * row.b) ^ (5 * row.c)) & 0xffffff;
  }

  @Test
  void withoutACopyAndAtNoCostOfAnAttemptIfAReplicaIsDamagedOrGone() throws Exception {
    writeInput();
    meanwhile = () -> {};
    run("false");
    assertThat(copied).isGreaterThan(3L * CHUNK);
    run("true");
    assertThat(copied).isLessThan(CHUNK / 8);

    Path damaged = replica(1);
    try (RandomAccessFile file = new RandomAccessFile(damaged.toFile(), "rw")) {
      file.seek(CHUNK / 2);
      int right = file.read();
      file.seek(CHUNK / 2);
      file.write(~right);
    }
    run("true");
    assertThat(copied).isGreaterThan(3L * CHUNK);

    writeInput();
    Path lost = replica(1);
    meanwhile = () -> lost.toFile().delete();
    run("true");
    assertThat(copied).isGreaterThan(3L * CHUNK);
  }

  /** One row group, whose three columns reach over four chunks. Its middle is in the second. */
  private void writeInput() throws Exception {
    CompletableFuture<Void> registered = new CompletableFuture<>();
    GfsNode node = cluster.on("n1", GfsNode::get);
    node.onMasterStatus(
        master -> {
          if (master.chunkServers().size() == 2) {
            registered.complete(null);
          }
        });
    registered.get(60, TimeUnit.SECONDS);
    workerFolder = cluster.on("n1", ClusterNode::get).folder("mapreduce");
    SplittableRandom random = new SplittableRandom(1);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    List<Column> columns =
        Stream.of("a", "b", "c").map(name -> Column.of(name, Column.Kind.LONG)).toList();
    expected = 0;
    try (RowWriter out = ParquetFormat.writer(columns, bytes)) {
      for (long number = 0; number < ROWS; number++) {
        Row row = new Row(random.nextLong(), random.nextLong(), random.nextLong());
        out.write(new Object[] {row.a, row.b, row.c});
        expected += digest(number, row);
      }
    }
    await(
        Source.single(ByteString.fromArray(bytes.toByteArray()))
            .runWith(
                node.client().write("/in", WriteOptions.replace().withChunkSize(CHUNK)),
                cluster.system("n1")));
  }

  private Path replica(int chunk) {
    Gfs gfs = cluster.on("n1", GfsNode::get).client();
    String handle = await(gfs.locations("/in")).get(chunk).handle();
    return cluster.on("n1", ClusterNode::get).folder("gfs").resolve(handle + ".chunk");
  }

  private void run(String ownReplica) {
    MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
    Map<String, String> parameters = Map.of("job.attempts", "1", "input.own-replica", ownReplica);
    JobStatus begun =
        await(jobs.submit(new Digest(), List.of("/in"), "/out" + runs.addAndGet(1), parameters));
    JobStatus ended = await(jobs.client().whenEnded(begun.job()));
    assertThat(ended.error()).isEmpty();
    assertThat(ended.counters()).containsEntry("digest", expected);
  }
}
