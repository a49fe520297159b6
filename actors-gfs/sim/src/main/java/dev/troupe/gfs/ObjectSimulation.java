package dev.troupe.gfs;

import static dev.troupe.gfs.QuotaSimulation.USERS;

import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays short runs in which users race for the keys of a bucket, through faults and takeovers. Each
 * bucket must be linearizable, each object be read as it was put, and all other chunks be freed.
 */
@InternalApi
public record ObjectSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. The power may fail after three seconds. */
  public static final Duration FAULTS = Duration.ofSeconds(4);

  private static final int SERVERS = 3;
  private static final Duration PACE = Duration.ofMillis(40);

  private static final int BUCKETS = 2;

  /** So that a short run has checkpoints, and soon collects its garbage. */
  private static final String SETTINGS =
      """
      troupe.gfs.master { snapshot-events = 40, garbage-delay = 1 s, draft-timeout = 2 s }
      troupe.gfs.client.renew-draft = 400 ms
      """;

  /** Takes the command that replays a run, as {@link GfsSimulation} does. */
  public ObjectSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public ObjectSimulation tracedTo(Consumer<String> listener) {
    return new ObjectSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    return run(seed, FAULTS);
  }

  CountedReport run(long seed, Duration faulty) {
    try (GfsWorld world = new GfsWorld(seed, SERVERS, USERS, replay, SETTINGS)) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      SimNode auditor = sim.node(USERS.get(0));
      Audit audit = new Audit(world, auditor);
      ObjectCalls calls = new ObjectCalls(sim);
      List<SimBucket> buckets = new ArrayList<>();
      for (int i = 0; i < BUCKETS; i++) {
        String path = "/b" + i;
        audit.ask(user -> user.gfs().mkdirs(path));
        buckets.add(new SimBucket(sim, calls, path));
      }
      QuotaSimulation.play(
          sim,
          faulty,
          PACE,
          user -> {
            if (calls.mayAsk(user)) {
              buckets.get(sim.random().nextInt(BUCKETS)).ask(user);
            }
          });
      calls.awaitAll();
      calls.judge();
      audit.awaitReplicas();
      buckets.forEach(bucket -> bucket.readAll(auditor, audit));
      calls.judge();
      return calls.report();
    }
  }
}
