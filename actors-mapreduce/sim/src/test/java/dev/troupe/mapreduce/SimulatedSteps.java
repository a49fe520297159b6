package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.ChainRun;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.logged.TableShape;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.Cancellable;

/** Runs a pipeline's stages in a simulated world, for an owner whose node is called "owner". */
final class SimulatedSteps implements ChainRun.Backend {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final MapReduceWorld world;
  private final String output;
  private final JobLoader loader = JobLoader.of(getClass().getClassLoader());
  private int submitted;

  SimulatedSteps(MapReduceWorld world, String output) {
    this.world = world;
    this.output = output;
  }

  @Override
  public JobStatus run(Job job, List<String> inputs, String to, Map<String, String> parameters) {
    JobSpec spec = loader.describe(job, inputs, to, parameters, Optional.empty());
    CompletableFuture<JobStatus> ended = new CompletableFuture<>();
    String id = output.substring(1) + "-" + ++submitted;
    RunOwner owner =
        new RunOwner(world.sim, world.sim.node("owner"), id, spec, any -> false, ended::complete)
            .refusableBy(
                why ->
                    ended.completeExceptionally(
                        new CompletionException(new JobRefusedException(false, why))));
    Cancellable asking = world.sim.every(RunOwner.ASK_EVERY, owner::ask);
    world.sim.runUntil("the stage ends", owner::isDone, LIMIT);
    asking.cancel();
    return ended.join();
  }

  @Override
  public void write(String path, byte[] bytes) {
    world.store.put(path, bytes);
  }

  @Override
  public void commit(String folder) {
    world.store.move(folder, output, false);
  }

  @Override
  public void commit(String last, Map<String, String> named) {
    named.forEach((name, folder) -> world.store.move(folder, output + "/" + name, false));
  }

  @Override
  public void delete(String folder) {
    world.store.delete(folder);
  }

  @Override
  public long bytesToRead(JobSpec job) {
    return job.inputs().stream().mapToLong(input -> world.store.read(input).length).sum();
  }

  @Override
  public boolean begin(Optional<JobSpec> writer) {
    return true;
  }

  @Override
  public Optional<String> newestOutput() {
    return Optional.empty();
  }

  @Override
  public Optional<TableShape> loggedTable(String path) {
    return Optional.empty();
  }

  @Override
  public String output() {
    return output;
  }

  @Override
  public List<String> names(String folder) {
    return world.store.names(folder);
  }

  @Override
  public List<String> files(String input) {
    return List.of(input);
  }

  @Override
  public void checkInput(String input, Optional<Class<?>> row, Map<String, String> given) {}

  @Override
  public void checkOptionals(List<String> inputs, Class<?> row, Map<String, String> given) {}

  @Override
  public JobLoader loader() {
    return loader;
  }
}
