package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.Leased;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Snapshot;
import dev.troupe.gfs.GfsMessage.Stat;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.protocol.Lease;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the master does to a file of records before its snapshot (§3.4). */
class MasterSealsTest {
  private final MasterWorld world = new MasterWorld(1, 3);
  private final long log = world.records("/log").fileId();
  private final Lease lease = world.lease(log, 0, 0);

  @AfterEach
  void end() {
    world.close();
  }

  private void grow(long length) {
    world.servers.values().forEach(server -> server.grow(lease.handle(), length));
  }

  private Answer askForSnapshot() {
    return world.ask(id -> new Snapshot(client(), id, "/log", "/copy"));
  }

  private FileStatus snapshot() {
    assertThat(why(askForSnapshot())).isEqualTo(Refusal.NOT_YET);
    world.servers.values().forEach(server -> server.deaf = order -> false);
    world.sim.runFor(Duration.ofSeconds(2));
    assertThat(askForSnapshot()).isInstanceOf(Done.class);
    return ((Status) world.ask(id -> new Stat(client(), id, "/copy"))).file();
  }

  private static Refusal why(Answer answer) {
    return ((Refused) answer).why();
  }

  @Test
  void replicasAgreeOnTheirLengthBeforeTheyAreShared() {
    grow(100);
    world.servers.get("s1").grow(lease.handle(), 130);
    snapshot();
    assertThat(world.servers.values())
        .allSatisfy(
            server -> assertThat(server.replicas.get(lease.handle()).length()).isEqualTo(100));
  }

  @Test
  void whoWaitsForALeaseWhileTheChunkIsSealedDoesNotGetIt() {
    grow(100);
    world.servers.values().forEach(server -> server.deaf = TakeVersion.class::isInstance);
    long asked = world.tell(id -> new AskLease(client(), id, log, 0, lease.version(), null));
    snapshot();
    world.sim.runFor(Duration.ofSeconds(2));
    assertThat(world.answers)
        .filteredOn(answer -> answer.id() == asked)
        .singleElement()
        .isInstanceOf(Refused.class);
  }

  @Test
  void anEmptyLastChunkIsNotShared() {
    assertThat(snapshot().chunks()).isZero();
    assertThat(world.lease(log, 0, 0).handle()).isEqualTo(lease.handle());
  }

  @Test
  void writersGoOnWhenTheClientOfASnapshotHasGone() {
    askForSnapshot();
    assertThat(why(world.ask(id -> new AskLease(client(), id, log, 0, 0, null))))
        .isEqualTo(Refusal.NOT_YET);
    world.sim.runFor(Duration.ofSeconds(4));
    assertThat(world.ask(id -> new AskLease(client(), id, log, 0, 0, null)))
        .isInstanceOf(Leased.class);
  }
}
