package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.mapreduce.task.TaskId;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("cluster")
class TaskLogsTest {

  static final class Prints implements Job, Mapper<Long, String, String, Long> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Prints.class).reducer(Sum.class).reducers(1);
    }

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      System.out.println(".".repeat(TaskLogs.PIECE));
      System.err.println(line);
    }
  }

  @Test
  void anotherMemberReadsALogAfterTheJobsEnd() {
    TroupeCluster nodes =
        TroupeCluster.ofVoters(1)
            .workers(1)
            .config("troupe.gfs.replication = 1")
            .config("troupe.cluster.mapreduce.class-path-jobs = child-jvm")
            .configOfNode(name -> "troupe.cluster.mapreduce.worker = " + name.equals("w1"))
            .with(MapReduceNode::get);
    try (TroupeCluster cluster = nodes.start()) {
      MapReduceNode jobs = cluster.on("n1", MapReduceNode::get);
      await(cluster.on("n1", GfsNode::get).client().writeString("/in", "\033[2Jhello\n"));
      String job = await(jobs.submit(new Prints(), "/in", "/out")).job();
      assertThat(await(jobs.client().whenEnded(job)).phase()).isEqualTo(JobPhase.DONE);

      TaskLogs logs = jobs.logs();
      TaskLogs.Listing found = await(logs.list(job, Optional.empty()));
      assertThat(found.silentNodes()).isEmpty();
      TaskLog log = found.logs().get(0);
      assertThat(log.node()).isEqualTo("w1");
      assertThat(log.attempt().task()).isEqualTo(TaskId.map(0));
      assertThat(await(logs.tail(log, 13))).isEqualTo("..\n\\u001b[2Jhello\n");
      assertThat(await(logs.read(log, 0, Integer.MAX_VALUE))).hasSize(TaskLogs.PIECE);
      assertThat(await(logs.list(job, Optional.of(TaskId.reduce(0)))).logs()).isEmpty();
    }
  }
}
