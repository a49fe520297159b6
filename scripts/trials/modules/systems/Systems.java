package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.cluster.ClusterRaft;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import dev.troupe.mapreduce.jobs.Sum;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxNode;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Starts five systems on one member, and checks an answer of each. */
public final class Systems {
  public record Add(long amount) implements RaftRequest<Long>, Serializable {}

  /** Its tasks run in a child JVM, which must find the application's modules. */
  public static final class CountLines implements Job, Mapper<Long, String, String, Long> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(CountLines.class).reducer(Sum.class).reducers(1);
    }

    @Override
    public void map(Long offset, String line, Context<String, Long> context) {
      context.emit(line, 1L);
    }
  }

  private Systems() {}

  public static void main(String[] arguments) throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app");
    try {
      expect("dev.troupe.gfs.cluster", GfsNode.class.getModule().getName());
      raft(system);
      gfsAndMapReduce(system);
      frangipani(system);
      twoPhaseCommit(system);
      System.out.println("passed");
    } finally {
      system.terminate();
    }
  }

  private static void raft(ActorSystem<?> system) throws Exception {
    RaftBehavior<Long> sums =
        RaftBehavior.of("sums", 3L)
            .onCommand(Add.class, (sum, add) -> RaftEffect.of(sum + add.amount(), sum));
    var counter = ClusterRaft.get(system).init(sums);
    await(counter.ask(new Add(4), Duration.ofMinutes(2)));
    expect(7L, await(counter.ask(new Add(0), Duration.ofMinutes(2))));
  }

  private static void gfsAndMapReduce(ActorSystem<?> system) throws Exception {
    MapReduceNode jobs = MapReduceNode.get(system);
    await(GfsNode.get(system).client().writeString("/in", "be\nbe\n"));
    String job = await(jobs.submit(new CountLines(), "/in", "/out")).job();
    expect(List.of("be\t2"), await(jobs.client().whenEnded(job).thenCompose(jobs::outputLines)));
  }

  private static void frangipani(ActorSystem<?> system) throws Exception {
    Path report = FrangipaniNode.get(system).files().getPath("/report.txt");
    Files.writeString(report, "for all members");
    expect("for all members", Files.readString(report));
  }

  private static void twoPhaseCommit(ActorSystem<?> system) throws Exception {
    TxNode node = TxNode.get(system);
    Site orders = node.table("orders");
    byte[] buyer = "ada".getBytes(UTF_8);
    await(
        node.transactions()
            .run(
                tx ->
                    tx.getForUpdate(orders, "12A")
                        .thenAccept(old -> tx.put(orders, "12A", buyer))));
    byte[] stored = await(node.transactions().read(tx -> tx.get(orders, "12A"))).orElseThrow();
    expect("ada", new String(stored, UTF_8));
  }

  private static <T> T await(CompletionStage<T> stage) throws Exception {
    return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
  }

  private static void expect(Object wanted, Object found) {
    if (!wanted.equals(found)) {
      throw new AssertionError("expected " + wanted + ", but found " + found);
    }
  }
}
