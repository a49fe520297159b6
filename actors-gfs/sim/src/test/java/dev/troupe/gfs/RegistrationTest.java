package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.Report;
import dev.troupe.gfs.GfsMessage.ReportWanted;
import dev.troupe.gfs.GfsMessage.Unknown;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A chunkserver tells its replicas to a master that asks for parts. */
class RegistrationTest {

  /** Returns its life. */
  private static long withTenReplicas(ChunkServerSim world) {
    for (long handle = 1; handle <= 10; handle++) {
      world.order(
          "n1", new GfsMessage.CreateReplica(world.master, world.nextId(), handle, 1, 0, false));
    }
    long incarnation = world.await(Register.class, part -> true).incarnation();
    world.answers = false;
    world.sim.runFor(Duration.ofMillis(100));
    world.got.clear();
    world.tell("n1", new Unknown(world.master, incarnation));
    return incarnation;
  }

  private static List<Long> part(ChunkServerSim world, long incarnation, long after, long upTo) {
    world.got.removeIf(Report.class::isInstance);
    world.tell("n1", new ReportWanted(world.master, incarnation, 2, after, 6));
    Report part = world.await(Report.class, any -> true);
    assertThat(List.of(part.after(), part.upTo())).containsExactly(after, upTo);
    return part.replicas().stream().map(ReplicaReport::handle).toList();
  }

  @Test
  void itSendsThePartThatIsAskedForAndNoOther() {
    try (ChunkServerSim world = new ChunkServerSim(1, "n1")) {
      long incarnation = withTenReplicas(world);
      assertThat(world.await(Register.class, offer -> true).part()).isNegative();

      assertThat(part(world, incarnation, Long.MIN_VALUE, 6))
          .containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
      world.tell("n1", new Unknown(world.master, incarnation));
      assertThat(part(world, incarnation, 6, Long.MAX_VALUE)).containsExactly(7L, 8L, 9L, 10L);
      assertThat(part(world, incarnation, 6, Long.MAX_VALUE)).hasSize(4);

      assertThat(world.all(Register.class, part -> part.part() >= 0)).isEmpty();
    }
  }
}
