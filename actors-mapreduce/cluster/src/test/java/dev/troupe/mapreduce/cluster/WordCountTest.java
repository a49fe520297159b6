package dev.troupe.mapreduce.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.jobs.WordCount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The test in the project's README. */
@Timeout(120)
@Tag("cluster")
class WordCountTest {
  @RegisterExtension
  TroupeCluster cluster = TroupeCluster.ofVoters(3).workers(1).with(MapReduceNode::get);

  @Test
  void countsWordsThoughTheMasterCrashes() {
    Gfs gfs = cluster.on("w1", GfsNode::get).client();
    MapReduceNode jobs = cluster.on("w1", MapReduceNode::get);
    gfs.writeString("/in", "to be or not to be\n".repeat(500_000)).toCompletableFuture().join();
    String job = jobs.submit(new WordCount(), "/in", "/out").toCompletableFuture().join().job();
    long crashedAt = System.currentTimeMillis();
    cluster.crash(cluster.mastersNode());
    JobStatus end = jobs.client().whenEnded(job).toCompletableFuture().join();
    assertThat(end.endedMillis()).as("the job outlived the master").isGreaterThan(crashedAt);
    assertThat(jobs.outputLines(end).toCompletableFuture().join())
        .containsExactlyInAnyOrder("be\t1000000", "not\t500000", "or\t500000", "to\t1000000");
  }
}
