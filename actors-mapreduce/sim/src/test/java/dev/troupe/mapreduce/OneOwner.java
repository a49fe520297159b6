package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.testkit.sim.SimNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A world of three workers that are well, and one owner of jobs, whose answers a test waits for.
 */
final class OneOwner implements AutoCloseable {

  private static final String NAME = "owner";
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(40);

  final MapReduceWorld world;
  private final SimNode owner;

  OneOwner(Path disks, String test) {
    this(disks, test, MapReduceWorld.SHORT_TIMES);
  }

  OneOwner(Path disks, String test, String settings) {
    String replay =
        "mvn -o test -pl actors-mapreduce/sim -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest="
            + test;
    this.world = new MapReduceWorld(1, 3, List.of(NAME), disks, replay, settings);
    this.owner = world.sim.node(NAME);
  }

  static JobSpec spec(String input, String output) {
    return JobBuilder.describe(new Places(), List.of(input), output, Map.of(), Optional.empty());
  }

  /** Asks as a client does, and waits for the answer. */
  <T> T ask(Function<MapReduceClient, CompletionStage<T>> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    MapReduceWorld.ask(
        owner,
        question,
        (value, failure) -> {
          if (failure == null) {
            answer.complete(value);
          } else {
            answer.completeExceptionally(failure);
          }
        });
    return world.sim.await(answer, ANSWER_LIMIT);
  }

  JobStatus awaitEnd(String job, Duration limit) {
    long end = world.sim.now().plus(limit).toNanos();
    JobStatus status = ask(client -> client.status(job));
    while (!status.phase().isLast()) {
      if (world.sim.now().toNanos() > end) {
        throw world.sim.failure("the job ends", "not within " + limit + ": " + status);
      }
      world.sim.runFor(Duration.ofMillis(200));
      status = ask(client -> client.status(job));
    }
    return status;
  }

  /** A text that reaches over many chunks. */
  String putText(String path, int words) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < words; i++) {
      text.append("word").append(world.sim.random().nextInt(50));
      text.append(world.sim.random().nextInt(8) == 0 ? '\n' : ' ');
    }
    text.append("end\n");
    world.store.put(path, text.toString().getBytes(UTF_8));
    return text.toString();
  }

  /** The paths of all files that there are. */
  List<String> paths() {
    return List.copyOf(world.store.below("").keySet());
  }

  @Override
  public void close() {
    world.close();
  }
}
