package dev.troupe.mapreduce;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.net.Network;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Makes a driver's requests for a chain of copies, without blocking. Unlike a real one it goes on
 * when its heartbeats fail, as a driver does that has been frozen.
 */
record ModelDriver(Drive order, Node node) {

  static final int STEPS = 3;

  private static final Duration HEARTBEAT = Duration.ofMillis(150);
  private static final Map<String, String> PARAMETERS = Map.of("job.attempts", "100");

  /** The parts of a worker's node that its drivers use. */
  record Node(MapReduceClient client, JobFiles files, ChainRuns judge) {}

  /** Adds a plus to each line. */
  public static final class Copy implements Mapper<Long, String, String, Nothing> {
    @Override
    public void map(Long offset, String line, Context<String, Nothing> context) {
      context.emit(line + "+", Nothing.NOTHING);
    }
  }

  static JobSpec copy(List<String> inputs, String output) {
    return JobBuilder.describe(
        job -> job.name("copy").mapper(Copy.class).mapOnly(),
        inputs,
        output,
        PARAMETERS,
        Optional.empty());
  }

  /** Starts the drivers of a node, and sends their heartbeats. */
  static Behavior<Drive> host(Network network, Node node) {
    return Behaviors.setup(
        context -> {
          network.register(MapReduceActors.DRIVERS, Drive.class, context.getSelf());
          Map<String, CompletableFuture<?>> drivers = new HashMap<>();
          return Behaviors.receiveMessage(
              order -> {
                ModelDriver driver = new ModelDriver(order, node);
                String id = order.job() + "/" + order.attempt();
                if (!drivers.computeIfAbsent(id, first -> driver.start()).isDone()) {
                  driver
                      .ask(DriverCall.of(Kind.HEARTBEAT, 0))
                      .thenRun(() -> context.scheduleOnce(HEARTBEAT, context.getSelf(), order));
                }
                return Behaviors.same();
              });
        });
  }

  private CompletableFuture<JobStatus> start() {
    node.judge().started(order);
    if (order.attempt() > 1) {
      // Faults alone seldom delay a request until its driver has a successor.
      Drive earlier = new Drive(order.job(), order.attempt() - 1, order.spec(), 0, false);
      new ModelDriver(earlier, node).send(DriverCall.of(Kind.DELETE, 1));
    }
    return from(1, order.spec().inputs())
        .thenApply(DriverCall::end)
        .exceptionally(
            failure ->
                DriverCall.because(
                    JobFilesException.isLasting(failure) ? Kind.FAILED : Kind.LOST,
                    JobFilesException.text(failure)))
        .thenCompose(this::ask)
        .toCompletableFuture();
  }

  private CompletionStage<JobStatus> from(int step, List<String> inputs) {
    String folder = ChainJob.stepFolder(order.job(), step);
    return ask(DriverCall.run(step, step, Optional.of(copy(inputs, folder))))
        .thenCompose(begun -> node.client().whenEnded(begun.job()))
        .thenCompose(
            ended -> {
              node.judge().stepEnded(ended);
              if (ended.phase() != JobPhase.DONE) {
                return completedStage(ended);
              } else if (step == STEPS) {
                return ask(DriverCall.of(Kind.COMMIT, step))
                    .thenCompose(
                        leave -> node.files().move(folder, order.spec().outputFolder(), false))
                    .thenApply(moved -> ended);
              }
              return (step == 1 ? completedStage(ended) : ask(DriverCall.of(Kind.DELETE, step - 1)))
                  .thenCompose(deleted -> from(step + 1, List.of(folder)));
            });
  }

  private CompletionStage<JobStatus> ask(DriverCall call) {
    return node.judge().isFrozen(order) ? new CompletableFuture<>() : send(call);
  }

  private CompletionStage<JobStatus> send(DriverCall call) {
    return node.judge().fenced(order, node.client().forDriver(order.job(), order.attempt(), call));
  }
}
