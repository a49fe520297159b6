package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.disk.FoundReplica;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Rules whose breach random runs seldom show; {@link MutantProbe} runs these first. */
class RareCasesTest {
  private static final long HANDLE = ChunkServerSim.HANDLE;

  @Test
  void aLateCopyDoesNotReplaceANewerReplica() {
    try (ChunkServerSim world = new ChunkServerSim(1, "n1", "n2")) {
      world.begin(1, "n1", "n2");
      world.write("n1", 1, world.push(new byte[100], "n1", "n2"), 0);
      world.sim.node("n1").pause();
      long copy = world.nextId();
      world.tell(
          "n2",
          new CopyReplica(
              world.master, copy, HANDLE, 2, 100, ChunkServerSim.server("n1"), 1, 0, HANDLE, 0));
      world.sim.runFor(Duration.ofMillis(200));
      world.order("n2", new TakeVersion(world.master, world.nextId(), HANDLE, 3));
      world.grant(3, 100, "n2");
      world.write("n2", 3, world.push(new byte[10], "n2"), 100);

      world.sim.node("n1").resume();

      assertThat(world.await(ReplicaDone.class, done -> done.id() == copy).refusal())
          .isEqualTo(Refusal.STALE);
      assertThat(((Bytes) world.read("n2", 3, 0, 0)).length()).isEqualTo(110);
    }
  }

  @Test
  void aReplicaWithBytesDoesNotPassForANewOne() {
    try (ChunkServerSim world = new ChunkServerSim(1, "n1")) {
      world.begin(1, "n1");
      world.write("n1", 1, world.push(new byte[100], "n1"), 0);
      long id = world.nextId();
      world.tell("n1", new GfsMessage.CreateReplica(world.master, id, HANDLE, 2, 0, false));
      assertThat(world.await(ReplicaDone.class, done -> done.id() == id).refusal())
          .isEqualTo(Refusal.STALE);
    }
  }

  @Test
  void aCopyThatFailsOnItsOwnDiskDoesNotBlameItsSource() {
    try (ChunkServerSim world = new ChunkServerSim(1, "n1", "n2")) {
      world.begin(1, "n1");
      world.write("n1", 1, world.push(new byte[100], "n1"), 0);
      world.sim.runFor(Duration.ofSeconds(2));
      world.sim.node("n1").pause();
      long copy = world.nextId();
      world.tell(
          "n2",
          new CopyReplica(
              world.master, copy, HANDLE, 2, 100, ChunkServerSim.server("n1"), 1, 0, HANDLE, 0));
      world.sim.runFor(Duration.ofMillis(200));
      world.sim.node("n2").files().lose("copy-" + FoundReplica.data(HANDLE));

      world.sim.node("n1").resume();

      ReplicaDone done = world.await(ReplicaDone.class, answer -> answer.id() == copy);
      assertThat(done.refusal()).isEqualTo(Refusal.FAILED);
      assertThat(done.text()).contains("the disk does not take the copy");
    }
  }
}
