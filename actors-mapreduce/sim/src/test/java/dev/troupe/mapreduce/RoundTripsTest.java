package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.RoundTrips;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated files answer at once, so this counts only MapReduce's own messages. */
class RoundTripsTest {

  @Test
  void aTinyJob(@TempDir Path disks) {
    try (OneOwner jobs = new OneOwner(disks, "RoundTripsTest", "troupe.mapreduce.slots = 2\n")) {
      jobs.world.withDurations(random -> Duration.ofNanos(50_000));
      jobs.putText("/text", 5);
      jobs.world.sim.runFor(Duration.ofSeconds(2));
      RoundTrips trips = new RoundTrips(jobs.world.sim, "MapReduce");
      jobs.world.workers().forEach(trips::replicateJournalOf);
      trips.count(
          "a tiny job, without its files",
          i -> {
            jobs.ask(client -> client.submit("job" + i, OneOwner.spec("/text", "/out" + i)));
            assertThat(jobs.ask(client -> client.whenEnded("job" + i)).phase())
                .isEqualTo(JobPhase.DONE);
          });
      trips.check();
    }
  }
}
