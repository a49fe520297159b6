package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.JournalStalls;
import dev.troupe.testkit.sim.Sim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverloadTest {
  @TempDir Path disks;

  /** The registry and the coordinators wait for their files meanwhile, and for each other. */
  @Test
  void jobsEndThoughWriteAfterWriteStallsUnderAFlood() {
    String settings = MapReduceWorld.SHORT_TIMES + MapReduceSimulation.SMALL_STASH;
    try (OneOwner jobs = new OneOwner(disks, "OverloadTest", settings)) {
      Sim sim = jobs.world.sim;
      jobs.putText("/text", 500);
      JournalStalls stalls = MapReduceSimulation.stalls(jobs.world);
      sim.every(Duration.ofMillis(250), () -> stalls.strike(Duration.ofMillis(200)));
      List<String> ids = List.of("a", "b", "c", "d");

      ids.forEach(id -> jobs.ask(client -> client.submit(id, OneOwner.spec("/text", "/" + id))));

      for (String id : ids) {
        assertThat(jobs.awaitEnd(id, Duration.ofMinutes(1)).phase()).isEqualTo(JobPhase.DONE);
      }
    }
  }
}
