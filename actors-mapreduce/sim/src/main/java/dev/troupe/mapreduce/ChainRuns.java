package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Cancellable;

/** Lets the cluster drive chains while things go wrong. Each is killed, or retried by its key. */
final class ChainRuns {

  private static final Duration FAULTS = Duration.ofSeconds(3);
  private static final Duration CHAIN_EVERY = Duration.ofMillis(700);
  private static final Duration LAST_CHAIN = Duration.ofMinutes(2);
  private static final String INPUT = "/in/chain";

  private final MapReduceWorld world;
  private final Sim sim;
  private final List<String> nodes;
  private final List<RunOwner> owners = new ArrayList<>();
  private final Map<String, Integer> latestDrivers = new HashMap<>();
  private final Map<String, Integer> frozen = new HashMap<>();
  private final Map<String, JobStatus> steps = new HashMap<>();
  private final Map<String, JobStatus> byOutput = new HashMap<>();
  private long replays;

  /**
   * Gives each worker's node a host for drivers.
   *
   * @param nodes of the owners
   */
  ChainRuns(MapReduceWorld world, List<String> nodes) {
    this.world = world;
    this.sim = world.sim;
    this.nodes = nodes;
    world.store.put(INPUT, "line\n".getBytes(UTF_8));
    world.hostDrivers(this);
  }

  /** Returns when all chains have ended. */
  Counts play() {
    Cancellable asking = sim.every(RunOwner.ASK_EVERY, () -> owners.forEach(RunOwner::ask));
    UsualFaults faults = UsualFaults.begin(sim);
    Cancellable chains = sim.events("chains", CHAIN_EVERY, this::submit);
    sim.runFor(FAULTS);
    chains.cancel();
    faults.stop();
    sim.runUntil("every chain ends", () -> owners.stream().allMatch(RunOwner::isDone), LAST_CHAIN);
    asking.cancel();
    byOutput.values().forEach(this::checkOutput);
    return Counts.NONE.with("steps of chains replayed", replays);
  }

  private void submit() {
    String key = "chain" + owners.size();
    JobSpec spec =
        ModelDriver.copy(List.of(INPUT), "/out/" + key)
            .withParameters(Map.of(ChainJob.CLASS, "Copies", JobKey.NAME, key));
    boolean kills = sim.random().nextInt(3) == 0;
    sim.trace("CHAIN " + key);
    for (String node : kills ? nodes.subList(0, 1) : nodes) {
      String id = "chain" + owners.size() + "-0123456789abcdef";
      owners.add(
          new RunOwner(
              sim,
              sim.node(node),
              id,
              spec,
              job ->
                  kills
                      && (steps.containsKey(ChainJob.stepId(job, ModelDriver.STEPS))
                          || sim.random().nextInt(20) == 0),
              status -> ended(status, kills)));
    }
  }

  private void ended(JobStatus chain, boolean killed) {
    if (!byOutput.computeIfAbsent(chain.outputFolder(), first -> chain).equals(chain)) {
      sim.found(Rule.EFFECT_ONCE, chain + " has not joined the chain with its key");
    } else if (chain.phase() == JobPhase.FAILED
        && !(killed && chain.error().equals(JobStatus.KILLED))) {
      sim.found(Rule.CHAIN_ENDS, chain.job() + " has failed: " + chain.error());
    }
  }

  private void checkOutput(JobStatus chain) {
    List<String> found =
        world.store.below(chain.outputFolder()).values().stream()
            .flatMap(bytes -> new String(bytes, UTF_8).lines())
            .toList();
    List<String> whole = List.of("line" + "+".repeat(ModelDriver.STEPS));
    if (!found.equals(chain.phase() == JobPhase.DONE ? whole : List.of())) {
      throw sim.failure(Rule.CHAIN_ENDS, chain + " has the output " + found);
    }
  }

  /** Some first drivers fall silent, since the usual faults seldom last long enough for that. */
  void started(Drive order) {
    if (!latestDrivers.containsKey(order.job()) && sim.random().nextBoolean()) {
      Duration incarnation = Duration.ofMillis(sim.random().nextLong(1, 800));
      sim.schedule(incarnation, () -> frozen.put(order.job(), order.attempt()));
    }
    latestDrivers.merge(order.job(), order.attempt(), Math::max);
  }

  boolean isFrozen(Drive order) {
    return frozen.getOrDefault(order.job(), 0) == order.attempt();
  }

  /** Checks the answer to a request that a driver has just made. */
  CompletionStage<JobStatus> fenced(Drive order, CompletionStage<JobStatus> answer) {
    boolean stale = latestDrivers.get(order.job()) > order.attempt();
    return answer.thenApply(
        status -> {
          if (stale) {
            sim.found(Rule.ONE_DRIVER, order.job() + " follows driver " + order.attempt());
          }
          return status;
        });
  }

  void stepEnded(JobStatus step) {
    JobStatus before = steps.put(step.job(), step);
    replays += before == null ? 0 : 1;
    if (before != null && !before.equals(step)) {
      sim.found(Rule.STEP_ONCE, step + " has ended before as " + before);
    }
  }
}
