package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.VerifyReplica;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An order to copy comes again after its version has grown, and n2's replica is lost. */
class LateCopyTest {
  private static final long HANDLE = ChunkServerSim.HANDLE;

  private final ChunkServerSim world = new ChunkServerSim(1, "n1", "n2");

  @AfterEach
  void stop() {
    world.close();
  }

  private CopyReplica order(long incarnation) {
    return new CopyReplica(
        world.master,
        world.nextId(),
        HANDLE,
        2,
        100,
        ChunkServerSim.server("n1"),
        2,
        0,
        HANDLE,
        incarnation);
  }

  /** Returns n2's life. */
  private long copyAndAppend() {
    world.begin(1, "n1");
    world.write("n1", 1, world.push(new byte[100], "n1"), 0);
    world.order("n1", new GfsMessage.TakeVersion(world.master, world.nextId(), HANDLE, 2));
    long incarnation =
        world.await(Heartbeat.class, beat -> beat.server().node().equals("n2")).incarnation();
    assertThat(world.order("n2", order(incarnation)).refusal()).isNull();
    world.grant(2, 100, "n1", "n2");
    assertThat(world.write("n1", 2, world.push(new byte[10], "n1", "n2"), 100))
        .isInstanceOf(GfsMessage.Written.class);
    return incarnation;
  }

  private void restart() {
    world.sim.node("n2").restart();
    world.tell("n2", new GfsMessage.MasterAt(world.master));
    world.sim.runFor(Duration.ofSeconds(2));
  }

  @Test
  void aChunkserverWithANewDiskRefusesIt() {
    long incarnation = copyAndAppend();
    world.sim.node("n2").crash();
    world.sim.node("n2").files().loseAll();
    restart();

    assertThat(world.order("n2", order(incarnation)).refusal()).isEqualTo(Refusal.STALE);
  }

  @Test
  void aChunkserverThatHasDiscardedTheReplicaRefusesIt() {
    long incarnation = copyAndAppend();
    world.garbage = List.of(new ReplicaReport(HANDLE, 2, 110));
    world.sim.runFor(Duration.ofSeconds(3));
    assertThat(FoundReplica.of(world.sim.node("n2").files(), HANDLE)).isNull();

    assertThat(world.order("n2", order(incarnation)).refusal()).isEqualTo(Refusal.STALE);
  }

  @Test
  void aDamagedReplicaIsNotReplacedEvenByAnOrderForAnyLife() throws IOException {
    copyAndAppend();
    world.sim.node("n2").crash();
    restart();
    world.sim.node("n2").files().rot(FoundReplica.data(HANDLE), 5);
    ReplicaDone verified =
        world.order("n2", new VerifyReplica(world.master, world.nextId(), HANDLE, 2));
    assertThat(verified.refusal()).isEqualTo(Refusal.DAMAGED);

    assertThat(world.order("n2", order(0)).refusal()).isEqualTo(Refusal.STALE);
  }
}
