package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.Sim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OverloadTest {
  @TempDir Path disks;

  private static CompletionStage<JobStatus> submit(MapReduceClient client, String id) {
    return client.submit(id, OneOwner.spec("/text", "/" + id));
  }

  /** A job whose plan the registry had dropped would be "being listed" for ever. */
  @Test
  void jobsThatArePlannedDuringAStallAndAFloodAreAccepted() {
    String settings = MapReduceWorld.SHORT_TIMES + MapReduceSimulation.SMALL_STASH;
    try (OneOwner jobs = new OneOwner(disks, "OverloadTest", settings)) {
      Sim sim = jobs.world.sim;
      jobs.putText("/text", 500);

      sim.runFor(Duration.ofSeconds(1));
      MapReduceSimulation.stalls(jobs.world).strike(Duration.ofSeconds(2));
      List<String> ids = List.of("a", "b", "c", "d");

      for (String id : ids) {
        MapReduceWorld.ask(
            sim.node("owner"), client -> submit(client, id), (status, failure) -> {});
      }
      sim.runUntil(() -> sim.node("n1").disk().unsyncedWrites() > 0, Duration.ofSeconds(5));
      jobs.ask(MapReduceClient::list);

      for (String id : ids) {
        jobs.ask(client -> submit(client, id));
        assertThat(jobs.awaitEnd(id, Duration.ofMinutes(1)).phase()).isEqualTo(JobPhase.DONE);
      }
    }
  }
}
