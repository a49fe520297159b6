package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.testing.LoneNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(180)
@Tag("cluster")
class MapReduceNodeTest {
  private static final long THIS_JVM = ProcessHandle.current().pid();

  /** Counts the lines by the process that has read them; waits for ever at the line "hang". */
  static final class Processes implements Job, Mapper<Long, String, Long, Long> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Processes.class).reducer(Sum.class).reducers(1);
    }

    @Override
    public void map(Long offset, String line, Context<Long, Long> context)
        throws InterruptedException {
      assertThat(line).as("a library of the application").isNotEqualTo("fail");
      if (line.equals("hang")) {
        new CountDownLatch(1).await();
      }
      context.emit(ProcessHandle.current().pid(), 1L);
    }
  }

  private static TroupeCluster oneNode(String config) {
    return TroupeCluster.ofVoters(1)
        .config("troupe.gfs.replication = 1")
        .config(config)
        .with(MapReduceNode::get)
        .start();
  }

  private static JobStatus run(
      TroupeCluster cluster, Job job, String text, Map<String, String> parameters) {
    String input = "/" + JobPreparation.newId("input");
    await(cluster.on("n1", GfsNode::get).client().writeString(input, text));
    MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
    JobStatus begun = await(jobs.submit(job, List.of(input), input + "-out", parameters));
    return await(jobs.client().whenEnded(begun.job()));
  }

  private static List<String> output(TroupeCluster cluster, JobStatus ended) {
    return await(cluster.on("n1", MapReduceNode::get).outputLines(ended));
  }

  @Test
  void aJobGoesOnThoughItsCoordinatorFailsInBothPhases() throws InterruptedException {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(3)
            .workers(2)
            .config("pekko.persistence.journal.plugin = pekko.persistence.journal.inmem")
            .configOfNode(name -> "troupe.cluster.mapreduce.worker = " + name.equals("w1"))
            .with(MapReduceNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      MapReduceNode jobs = cluster.on("w2", MapReduceNode::get);
      String text = "to be or\n" + HeldWordCount.HOLD + "\nnot to be\n";
      await(cluster.on("w2", GfsNode::get).client().writeString("/in", text));
      HeldWordCount job = new HeldWordCount();
      var end = jobs.client().whenEnded(await(jobs.submit(job, "/in", "/out")).job());

      job.mapping.awaitTask();
      String first = cluster.mastersNode();
      cluster.crash(first);
      job.mapping.open();
      job.reducing.awaitTask();
      cluster.restart(first);
      cluster.isolate(cluster.mastersNode());
      job.reducing.open();

      assertThat(await(jobs.outputLines(await(end))))
          .containsExactlyInAnyOrder("be\t2", "not\t1", "or\t1", "to\t2");
      assertThat(jobs.workerStatus()).isEmpty();
    }
  }

  @Test
  void aWorkerThatLeavesCostsItsJobNoAttempt() throws InterruptedException {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(1)
            .workers(2)
            .config("troupe.gfs.replication = 1, troupe.mapreduce.worker-timeout = 3s")
            .configOfNode(
                name ->
                    name.equals("n1")
                        ? "troupe.cluster.mapreduce.worker = off"
                        : "troupe.cluster.gfs.chunkserver = off")
            .with(MapReduceNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
      await(cluster.on("n1", GfsNode::get).client().writeString("/in", "a\n" + HeldWordCount.HOLD));
      HeldWordCount job = new HeldWordCount();
      Map<String, String> strict = Map.of("job.attempts", "1", "job.reducers", "1");
      String id = await(jobs.submit(job, List.of("/in"), "/out", strict)).job();

      job.mapping.awaitTask();
      boolean onFirst = cluster.on("w1", MapReduceNode::get).workerStatus().get().running() > 0;
      cluster.stop(onFirst ? "w1" : "w2");
      job.mapping.open();
      job.reducing.open();

      assertThat(output(cluster, await(jobs.client().whenEnded(id)))).containsExactly("a\t1");
    }
  }

  @Test
  void aChildJvmHasTheApplicationsClassPathAndEndsWithItsNode() {
    try (TroupeCluster cluster = oneNode("troupe.cluster.mapreduce.class-path-jobs = child-jvm")) {
      assertThat(cluster.on("n1", ClusterNode::get).folder("mapreduce/children")).doesNotExist();

      List<String> lines = output(cluster, run(cluster, new Processes(), "a\nb\n", Map.of()));
      cluster.stop("n1");

      assertThat(lines).singleElement().asString().endsWith("\t2");
      long child = Long.parseLong(lines.get(0).replace("\t2", ""));
      assertThat(child).isNotEqualTo(THIS_JVM);
      ProcessHandle.of(child).ifPresent(process -> process.onExit().join());
    }
  }

  @Test
  void builtInJobsAloneSeeNoClassOfTheApplication() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1)
            .config(LoneNode.SETTINGS)
            .config("troupe.cluster.mapreduce.class-path-jobs = built-in")
            .with(MapReduceNode::get)
            .start()) {
      assertThat(run(cluster, new Processes(), "a\n", Map.of()).error())
          .contains("there is no class " + Processes.class.getName());
    }
  }

  @Test
  void tasksInTheNodesJvmKeepTheirJobsLimits() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start()) {
      Map<String, String> strict = Map.of("job.attempts", "1", "job.silence-seconds", "1");
      assertThat(run(cluster, new Processes(), "hang\n", strict).error())
          .contains("no progress for 1 s", "Processes.map");

      JobStatus failed = run(cluster, new Processes(), "fail\n", Map.of("job.attempts", "1"));
      assertThatThrownBy(() -> output(cluster, failed))
          .hasMessageContainingAll("has failed", "a library of the application");

      assertThat(output(cluster, run(cluster, new Processes(), "a\n", Map.of())))
          .containsExactly(THIS_JVM + "\t1");
      assertThat(output(cluster, run(cluster, new Sort(), "d\nb\ne\na\nc\n", Map.of())))
          .containsExactly("a", "b", "c", "d", "e");
    }
  }

  @Test
  void jobsThatCannotRunSayWhy() {
    try (TroupeCluster cluster =
        TroupeCluster.ofVoters(1).config(LoneNode.SETTINGS).with(MapReduceNode::get).start()) {
      MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
      assertThatThrownBy(() -> await(jobs.submit(job -> job.reducers(1), "/in", "/out")))
          .hasCauseInstanceOf(InvalidJobException.class);

      await(cluster.on("n1", GfsNode::get).client().writeString("/in", "a\n"));
      JobSpec withJar =
          JobBuilder.describe(
              new WordCount(), List.of("/in"), "/out", Map.of(), Optional.of("/in"));
      await(jobs.client().submit("with-jar", withJar));
      assertThat(await(jobs.client().whenEnded("with-jar")).error())
          .contains("troupe.cluster.mapreduce.jar-jobs = off");
    }
  }
}
