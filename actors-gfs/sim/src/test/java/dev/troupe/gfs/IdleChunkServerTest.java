package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdleChunkServerTest {

  private final ChunkServerSim world = new ChunkServerSim(1, "n1");

  @BeforeEach
  void comeToRest() {
    world.sim.runFor(Duration.ofSeconds(3));
    world.got.clear();
    world.await(GfsMessage.Heartbeat.class, any -> true);
    world.got.clear();
  }

  @AfterEach
  void end() {
    world.close();
  }

  @Test
  void nothingRunsBetweenTwoHeartbeats() {
    world.sim.runFor(Duration.ofMillis(100));
    long steps = world.sim.steps();
    world.sim.runFor(Duration.ofMillis(800));
    assertThat(world.sim.steps()).isEqualTo(steps);
  }

  @Test
  void heartbeatsKeepTheirInterval() {
    world.sim.runFor(Duration.ofMillis(20_500));
    assertThat(world.all(GfsMessage.Heartbeat.class, any -> true)).hasSize(20);
  }

  @Test
  void workDoesNotWaitForTheNextHeartbeat() {
    world.drain("n1");
    world.sim.runFor(Duration.ofMillis(150));
    assertThat(world.drained).containsExactly("n1");
  }
}
