package dev.troupe.gfs;

import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays short runs in which users fill folders that have small quotas, through faults and takeovers
 * of the master. They write, append, rename, delete, undelete, take snapshots and stage files as
 * jobs do. Even seeds pack small files. {@link QuotaAudit} has what must hold.
 */
@InternalApi
public record QuotaSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. The power may fail after three seconds. */
  public static final Duration FAULTS = Duration.ofSeconds(4);

  private static final int SERVERS = 3;
  static final List<String> USERS = List.of("user1", "user2");
  private static final Duration PACE = Duration.ofMillis(25);

  /** A short run has checkpoints, and only a quota makes a deletion final. */
  private static final String SETTINGS =
      """
      troupe.gfs.master { snapshot-events = 40, keep-deleted = 1 h, snapshot-step = 3 }
      troupe.gfs.client.renew-draft = 400 ms
      """;

  /** Takes the command that replays a run, as {@link GfsSimulation} does. */
  public QuotaSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public QuotaSimulation tracedTo(Consumer<String> listener) {
    return new QuotaSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    String settings = SETTINGS + (seed % 2 == 0 ? SimPackers.SETTINGS : "");
    try (GfsWorld world = new GfsWorld(seed, SERVERS, USERS, replay, settings)) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      QuotaAudit audit = new QuotaAudit(sim, new Audit(world, sim.node(USERS.get(0))));
      QuotaCalls calls = new QuotaCalls(sim, audit);
      audit.setQuotas();
      play(sim, FAULTS, PACE, calls::ask);
      calls.awaitAll();
      audit.recount();
      audit.emptyAndFillAgain();
      return calls.report();
    }
  }

  /** Lets each user ask at the pace, through the usual faults and takeovers of the master. */
  static void play(Sim sim, Duration faulty, Duration pace, Consumer<SimNode> ask) {
    UsualFaults faults = UsualFaults.begin(sim);
    List<Cancellable> events = new ArrayList<>();
    events.add(
        sim.events(
            "takeovers",
            Duration.ofMillis(1_300),
            () -> sim.node(GfsWorld.MASTER).tell(SimMasters.Command.TAKE_OVER)));
    USERS.forEach(user -> events.add(sim.events(user, pace, () -> ask.accept(sim.node(user)))));
    sim.runFor(faulty);
    faults.stop();
    events.forEach(Cancellable::cancel);
    sim.runFor(pace); // Calls that were due already begin before the audit.
  }
}
