package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.streaming.StreamingJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a node whose operator has capped their room. */
@Timeout(180)
@EnabledOnOs(OS.LINUX)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("cluster")
class ScratchSpaceTest {
  private static TroupeCluster cluster;
  private static MapReduceNode jobs;

  @BeforeAll
  static void start() {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(
                """
                troupe.gfs.replication = 1
                troupe.disk.max-bytes { mapreduce = 32 MiB, gfs = 32 MiB }
                troupe.gfs { chunk-size = 2 MiB, master.garbage-delay = 1s }
                troupe.cluster.mapreduce.jar-jobs = on
                troupe.mapreduce { slots = 2, task.sort-buffer = 4 MiB, task.keep-warm = 0 }
                """)
            .with(MapReduceNode::get)
            .start();
    jobs = cluster.on("n1", MapReduceNode::get);
    await(cluster.on("n1", GfsNode::get).client().writeString("/input", "a\n"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static CompletionStage<JobStatus> submit(String script) {
    Map<String, String> parameters =
        Map.of(StreamingJob.MAPPER, "sh -c '" + script + "'", "job.attempts", "1");
    String output = "/" + JobPreparation.newId("output");
    JobStatus begun = await(jobs.submit(new StreamingJob(), List.of("/input"), output, parameters));
    return jobs.client().whenEnded(begun.job());
  }

  @Test
  void onlyTheJobThatTakesTheRoomFails(@TempDir Path folder) throws IOException {
    Path go = folder.resolve("go");
    CompletionStage<JobStatus> modest =
        submit("echo kept > own; until [ -e " + go + " ]; do sleep 0.2; done; cat own");
    for (String greedy :
        List.of(
            "seq -f %010000.0f 12000",
            "head -c 120000000 /dev/zero > $TMPDIR/large",
            "exec 3> hidden; rm hidden; head -c 120000000 /dev/zero >&3")) {
      assertThat(await(submit(greedy + "; sleep 1000")).error())
          .as(greedy)
          .contains("no room on n1", "troupe.disk.max-bytes.mapreduce allows 32.0 MiB");
    }
    Files.createFile(go);
    assertThat(await(jobs.outputLines(await(modest)))).containsExactly("kept\t");
  }

  @Test
  @Order(Integer.MAX_VALUE) // it leaves GFS full for a moment
  void aJobWhoseOutputDoesNotFitFailsOnce() {
    Map<String, String> parameters =
        Map.of(StreamingJob.MAPPER, "cat", StreamingJob.REDUCER, "seq -f %010000.0f 50000");
    JobStatus begun =
        await(jobs.submit(new StreamingJob(), List.of("/input"), "/large", parameters));
    JobStatus end = await(jobs.client().whenEnded(begun.job()));
    assertThat(end.error()).contains("no room for the job's output");
    assertThat(end.failures()).isOne();
  }

  @Test
  void theTemporaryFolderHasRoomForTheNameOfASocket() {
    JobStatus done = await(submit("touch $TMPDIR/file && test -e file && echo $TMPDIR"));
    String temporary = await(jobs.outputLines(done)).get(0).strip();
    assertThat(temporary + "/pymp-12345678/listener-12345678").hasSizeLessThan(100);
    assertThat(Files.isSymbolicLink(Path.of(temporary).getParent())).isFalse();
  }
}
