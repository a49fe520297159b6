package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.testing.LoneNode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
@Tag("cluster")
class StreamingTest {

  private static TroupeCluster oneNode(String config) {
    return TroupeCluster.ofVoters(1)
        .config(LoneNode.SETTINGS)
        .config(
            "troupe.mapreduce.task { log-limit = 100KiB, keep-warm = 0 }, troupe.cluster.mapreduce."
                + config)
        .with(MapReduceNode::get)
        .start();
  }

  private static JobStatus run(
      TroupeCluster cluster, String mapper, String text, Map<String, String> more) {
    String input = "/" + JobPreparation.newId("input");
    await(cluster.on("n1", GfsNode::get).client().writeString(input, text));
    Map<String, String> parameters = new HashMap<>(more);
    parameters.putAll(Map.of(StreamingJob.MAPPER, mapper, "job.attempts", "1"));
    MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
    JobStatus begun =
        await(jobs.submit(new StreamingJob(), List.of(input), input + "-out", parameters));
    return await(jobs.client().whenEnded(begun.job()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"own-jvm", "child-jvm", "built-in"})
  void aMemberThatRunsNoJarsStartsNoProgram(String classPathJobs, @TempDir Path folder) {
    try (TroupeCluster cluster = oneNode("class-path-jobs = " + classPathJobs)) {
      assertThat(run(cluster, "touch " + folder.resolve("ran"), "a\n", Map.of()).error())
          .contains("runs programs", "troupe.cluster.mapreduce.jar-jobs = off");
    }
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void programsRunUnderAChildJvmAndWithinTheJobsLimits() {
    try (TroupeCluster cluster = oneNode("jar-jobs = on")) {
      JobStatus done = run(cluster, "sh -c 'echo $PPID'", "a\n", Map.of());
      assertThat(await(cluster.on("n1", MapReduceNode::get).outputLines(done)))
          .singleElement()
          .isNotEqualTo(ProcessHandle.current().pid() + "\t");

      String much = "a line\n".repeat(100_000);
      assertThat(run(cluster, "sleep 1000", much, Map.of("mapreduce.task.timeout", "1000")).error())
          .contains("no progress for 1 s");
      String busy = "sh -c 'while :; do echo reporter:status:on >&2; sleep 0.1; done'";
      assertThat(run(cluster, busy, "a\n", Map.of("job.limit-seconds", "2")).error())
          .contains("not done within 2 s");
      assertThat(run(cluster, "sh -c 'yes >&2'", "a\n", Map.of()).error()).contains("log-limit");
    }
  }
}
