package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The built-in jobs over GFS files of appended records, which have several chunks each. */
@Timeout(180)
@Tag("cluster")
class RecordFilesTest {

  private static TroupeCluster cluster;
  private static Gfs gfs;
  private static MapReduceNode jobs;

  @BeforeAll
  static void start() {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(
                """
                troupe.gfs { replication = 1, chunk-size = 1 KiB }
                pekko.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size = 4
                """)
            .with(MapReduceNode::get)
            .start();
    gfs = cluster.on("n1", GfsNode::get).client();
    jobs = cluster.on("n1", MapReduceNode::get);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void append(String path, Stream<String> records) {
    records.forEach(record -> await(gfs.append(path, ByteString.fromString(record))));
    assertThat(await(gfs.stat(path)).chunks()).isGreaterThan(1);
  }

  private static List<String> run(Job job, String input, Map<String, String> parameters) {
    String output = "/" + JobPreparation.newId("output");
    JobStatus begun = await(jobs.submit(job, List.of(input), output, parameters));
    return await(jobs.outputLines(await(jobs.client().whenEnded(begun.job()))));
  }

  @Test
  void eachRecordIsALineAlsoBesidePlainFiles() {
    List<String> lines = IntStream.range(100, 160).mapToObj(i -> "line " + i).toList();
    append("/mixed/log", lines.stream().map(line -> line.endsWith("0") ? line + "\n" : line));
    await(gfs.writeString("/mixed/text", "plain\n"));
    assertThat(run(new Sort(), "/mixed", Map.of("job.reducers", "2", "job.split-bytes", "300")))
        .isEqualTo(Stream.concat(lines.stream(), Stream.of("plain")).toList());
  }

  /** Each waits for its sample, which Pekko writes to disk on the blocking dispatcher. */
  @Test
  void moreSortsBeginAtOnceThanTheBlockingDispatcherHasThreads() {
    await(gfs.writeString("/letters", "c\na\nb\n"));
    Map<String, String> sampled = Map.of("job.reducers", "2");
    var sorts =
        IntStream.range(0, 8)
            .mapToObj(i -> jobs.submit(new Sort(), List.of("/letters"), "/sorted" + i, sampled))
            .toList();
    for (var begun : sorts) {
      JobStatus ended = await(jobs.client().whenEnded(await(begun).job()));
      assertThat(await(jobs.outputLines(ended))).containsExactly("a", "b", "c");
    }
  }

  @Test
  void recordsMayBeJsonOrCsv() {
    append("/json", Stream.generate(() -> "{\"city\": \"Rome\"}").limit(40));
    assertThat(run(new WordCount(), "/json", Map.of("input.kind", "json-lines")))
        .containsExactly("rome\t40");
    append("/csv", IntStream.rangeClosed(0, 40).mapToObj(i -> i == 0 ? "a,b" : "1,\"x\ny\""));
    assertThat(run(new WordCount(), "/csv", Map.of("input.kind", "csv")))
        .containsExactlyInAnyOrder("x\t40", "y\t40");
  }
}
