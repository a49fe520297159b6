package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.testkit.AppVersion;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** n1 counts in euros and runs tasks in child JVMs, w1 counts in cents, and w2 has no worker. */
@Tag("cluster")
@Tag("slow")
class TwoVersionsTest {
  private static final String SOURCE =
      """
      package com.example.shop;

      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.jobs.Sum;
      import dev.troupe.mapreduce.pipeline.*;

      public class Shop implements java.util.function.Function<String, Object> {
        public Shop(org.apache.pekko.actor.typed.ActorSystem<?> system) {}

        public Object apply(String kind) {
          return kind.equals("job") ? new SumJob() : new SumQuery();
        }

        static class Price {
          static long of(String line) { return Long.parseLong(line) * %s; }
        }

        public static class SumJob implements Job, Mapper<Long, String, String, Long> {
          public void define(JobBuilder job) { job.mapper(SumJob.class).reducer(Sum.class); }

          public void map(Long offset, String line, Context<String, Long> context) {
            context.emit("sum", Price.of(line));
          }
        }

        public static class SumQuery extends Query {
          public Output define(Inputs in) {
            return in.lines(0).aggregate(sum(line -> Price.of(line)))
                .map(sum -> "sum\\t" + sum).write(TEXT);
          }
        }
      }
      """;
  private static final Map<String, String> ONE_TASK_A_FILE = Map.of("input.share-tasks", "false");

  @TempDir static Path folder;
  private static TroupeCluster cluster;

  private static AppVersion version(int factor) throws IOException {
    Path sources = Files.createDirectories(folder.resolve("sources-" + factor));
    Files.writeString(sources.resolve("Shop.java"), SOURCE.formatted(factor));
    return AppVersion.compile(
        "com.example.shop.Shop", sources, folder.resolve("classes-" + factor));
  }

  @BeforeAll
  static void start() throws IOException {
    cluster =
        TroupeCluster.ofVoters(1)
            .workers(2)
            .config(
                """
                troupe.masters { journal-plugin = troupe.journal, snapshot-plugin = troupe.snapshot-store }
                troupe.gfs { replication = 1, sync = flush }
                troupe.mapreduce.task.keep-warm = 0
                """)
            .configOfNode(
                node ->
                    switch (node) {
                      case "n1" -> "troupe.cluster.mapreduce.class-path-jobs = child-jvm";
                      case "w2" -> "troupe.cluster.mapreduce.worker = off";
                      default -> "";
                    })
            .with(MapReduceNode::get)
            .version(version(1))
            .start();
    cluster.deploy("w1", version(100));
    cluster.deploy("w2", version(1000));
    for (int file = 0; file < 6; file++) {
      await(cluster.on("n1", GfsNode::get).client().writeString("/sales/" + file, "1\n"));
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @SuppressWarnings("unchecked") // Shop is such a function.
  private static JobStatus run(String node, String kind) {
    MapReduceNode jobs = cluster.on(node, MapReduceNode::get);
    Object code = cluster.application(node, Function.class).apply(kind);
    List<String> inputs = List.of("/sales");
    String output = "/" + node + "-" + kind;
    if (kind.equals("query")) {
      return await(jobs.run((Chain) code, inputs, output, ONE_TASK_A_FILE));
    }
    CompletionStage<JobStatus> begun =
        code instanceof Chain chain
            ? jobs.submit(chain.getClass(), inputs, output, ONE_TASK_A_FILE)
            : jobs.submit((Job) code, inputs, output, ONE_TASK_A_FILE);
    return await(begun.thenCompose(job -> jobs.client().whenEnded(job.job())));
  }

  @ParameterizedTest
  @CsvSource({"n1,job,6", "w1,job,600", "n1,query,6", "w1,query,600", "w1,background,600"})
  void aRunUsesTheVersionOfItsSubmitter(String node, String kind, int sum) {
    JobStatus ended = run(node, kind);

    assertThat(await(cluster.on(node, MapReduceNode::get).outputLines(ended)))
        .containsExactly("sum\t" + sum);
  }

  @Test
  void aRunFailsIfNoWorkerHasItsVersion() {
    JobStatus ended = run("w2", "job");

    assertThat(ended.phase()).isEqualTo(JobPhase.FAILED);
    assertThat(ended.error())
        .contains("has another version of the job's classes (com.example.shop.Shop$SumJob");
  }
}
