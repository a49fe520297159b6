package dev.troupe.frangipani;

import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.net.sim.TwoPaths;
import dev.troupe.replicated.sim.SimulatedGroup;
import dev.troupe.testkit.sim.CountedReport;
import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.Simulation;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.annotation.InternalApi;

/**
 * Plays whole runs, each decided by a seed. All have the {@link AimedFaults}; odd seeds have the
 * nemesis too, under which the users get less done.
 *
 * <p>No dirty block may outlive its lock, a log has one writer, and no block's version goes back. A
 * lease ends only by time or by an unmount. No size runs ahead of its bytes, and no damaged block
 * replaces a good one. A dead workstation's unsynced change happens wholly or not at all.
 *
 * @param replay as {@link SimSettings#withReplayHint} takes it
 */
@InternalApi
public record FrangipaniSimulation(String replay, Optional<Consumer<String>> trace)
    implements Simulation<CountedReport> {
  /** Virtual time in which things go wrong. */
  public static final Duration FAULTS = Duration.ofSeconds(10);

  private static final LinkProfile LINKS =
      LinkProfile.between(Duration.ofNanos(100_000), Duration.ofMillis(1))
          .withDuplicate(0.05)
          .withReorder(0.05)
          .withLate(0.004, Duration.ofMillis(50), Duration.ofMillis(400));

  public FrangipaniSimulation(String replay) {
    this(replay, Optional.empty());
  }

  @Override
  public FrangipaniSimulation tracedTo(Consumer<String> listener) {
    return new FrangipaniSimulation(replay, Optional.of(listener));
  }

  @Override
  public CountedReport run(long seed) {
    try (FrangipaniWorld world =
        new FrangipaniWorld(
            seed, settings(seed).withReplayHint(replay), usual -> tuned(usual, seed))) {
      Sim sim = world.sim;
      trace.ifPresent(sim::traceTo);
      Uploaders uploaders = new Uploaders(world);
      Workload load = new Workload(world);
      Cancellable pollers =
          sim.events("loadPollers", Duration.ofMillis(100), new Pollers(world)::step);
      Cancellable uploads = sim.events("loadUploaders", Duration.ofMillis(25), uploaders::step);
      Cancellable users = sim.events("load", Duration.ofMillis(4), load::step);
      Cancellable operator = sim.events("loadOperator", Duration.ofMillis(700), load::operate);
      // The hints go on in the quiet end: false ones must not stop the work either.
      sim.events("hints", Duration.ofMillis(50), world.hints::renewOne);
      letThingsGoWrong(world);
      operator.cancel();
      pollers.cancel();
      uploads.cancel();
      sim.runFor(Duration.ofSeconds(3));
      users.cancel();
      load.finish();
      uploaders.finish();
      world.awaitWholeDisk();
      if (scrubs(seed)) {
        world.awaitScrub();
      }
      return load.report();
    }
  }

  private static SimSettings settings(long seed) {
    return scrubs(seed) ? FrangipaniWorld.SCRUBBING : FrangipaniWorld.SETTINGS;
  }

  /** In the other seeds damage stays until a read or a catch-up meets it. */
  private static boolean scrubs(long seed) {
    return seed % 4 >= 2;
  }

  private static void letThingsGoWrong(FrangipaniWorld world) {
    Sim sim = world.sim;
    Optional<UsualFaults> usual =
        sim.seed() % 2 == 0 ? Optional.empty() : Optional.of(UsualFaults.begin(sim));
    sim.network().usual(LINKS);
    TwoPaths paths = TwoPaths.begin(sim);
    JournalStalls stalls =
        new JournalStalls(
                sim,
                SimulatedGroup.MEMBERS,
                List.of(PetalMessage.MANAGER, LockServer.NAME),
                JournalStalls.SMALL_FLOOD)
            .begin();
    DiskDamage damage = new DiskDamage(world);
    Cancellable disks = sim.events("disks", Duration.ofMillis(800), damage::strike);
    AimedFaults aimed = new AimedFaults(world, damage);
    Cancellable strikes =
        sim.events("aimed", Duration.ofMillis(usual.isPresent() ? 2500 : 1300), aimed::strike);
    sim.runFor(FAULTS);
    strikes.cancel();
    disks.cancel();
    aimed.stop();
    paths.stop();
    stalls.stop();
    usual.ifPresent(UsualFaults::stop);
  }

  /**
   * Each third seed has so little space that blocks and locks are evicted all the time, and writes
   * closed files back soon. The others leave more to reclaim.
   */
  private static WorkstationSettings tuned(WorkstationSettings usual, long seed) {
    return seed % 3 == 0
        ? new WorkstationSettings(
            192 << 10,
            16,
            Duration.ofMillis(100),
            usual.timeLimit(),
            usual.maxCalls(),
            usual.exitGrace(),
            Duration.ofMillis(40),
            seed % 9 == 0,
            usual.rescueFolder())
        : usual;
  }
}
