package dev.troupe.raft;

import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.Nemesis;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.UsualFaults;
import java.time.Duration;
import org.apache.pekko.actor.Cancellable;

/** The settings, the links and the faults of a whole run, whichever state machine it has. */
final class RunConditions {

  private static final String SETTINGS =
      """
      troupe.raft {
        heartbeat-interval = 50 ms
        election-timeout-min = 150 ms
        election-timeout-max = 300 ms
        client { request-timeout = 2 s, retry-interval = 300 ms }
        storage.max-backoff = 1 s
        read { at = %s, lease = %s, max-clock-drift = 0.25 }
      }
      """;

  /** State machines that do not keep up, and little room for what they have not applied. */
  private static final String SLOW_MACHINES =
      """
      troupe.raft {
        max-uncommitted-bytes = 1 KiB
        max-event-bytes = 1 KiB
        max-append-bytes = 1 KiB
        apply-dispatcher { simulated-delay-max = 300 ms, simulated-delay-chance = 0.02 }
      }
      """;

  static final LinkProfile LINKS =
      LinkProfile.between(Duration.ofNanos(200_000), Duration.ofMillis(10))
          .withDrop(0.02)
          .withDuplicate(0.03)
          .withReorder(0.1);

  private static final NemesisPlan FAULTS =
      NemesisPlan.all().every(Duration.ofMillis(300), Duration.ofMillis(1_500)).atMostDown(2);

  private RunConditions() {}

  /** The seed chooses how reads are served, and whether state machines are slow. */
  static String settings(long seed) {
    String usual = SETTINGS.formatted(seed % 2 == 0 ? "leader" : "member", seed % 4 < 2);
    return seed % 5 == 0 ? usual + SLOW_MACHINES : usual;
  }

  static void playFaults(RaftWorld world, Duration time) {
    Sim sim = world.sim;
    Cancellable disks =
        sim.events("disks", Duration.ofMillis(2_500), new DiskLoss(world)::mayBegin);
    Nemesis nemesis = sim.nemesis(FAULTS);
    Cancellable power =
        sim.events("power", Duration.ofSeconds(2), () -> UsualFaults.mayFail(sim, false));
    sim.runFor(time);
    power.cancel();
    disks.cancel();
    nemesis.stop();
  }
}
