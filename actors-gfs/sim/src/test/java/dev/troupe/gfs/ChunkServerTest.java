package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Bytes;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CutReplica;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.HeartbeatSeen;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Register;
import dev.troupe.gfs.GfsMessage.ReplicaDone;
import dev.troupe.gfs.GfsMessage.ReplicaLost;
import dev.troupe.gfs.GfsMessage.RevokeLease;
import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.GfsMessage.Written;
import dev.troupe.gfs.disk.Checksums;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.sim.TwoPaths;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChunkServerTest {
  private static final long HANDLE = ChunkServerSim.HANDLE;
  private static final String[] ALL = {"n1", "n2", "n3"};
  private static final String DATA = "0000000000000007.chunk";

  private ChunkServerSim world;

  @BeforeEach
  void begin() {
    world = new ChunkServerSim(1, ALL);
    world.begin(1, ALL);
  }

  @AfterEach
  void end() {
    world.close();
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }

  private long append(byte[] bytes) {
    GfsMessage answer = world.write("n1", 1, world.push(bytes, ALL), GfsLimits.APPEND);
    return ((Written) answer).offset();
  }

  private static void assertRefused(GfsMessage answer, Refusal why) {
    assertThat(answer)
        .isInstanceOfSatisfying(Refused.class, r -> assertThat(r.why()).isEqualTo(why));
  }

  private void assertOnAll(byte[] expected, long offset) {
    for (String server : ALL) {
      Bytes read = (Bytes) world.read(server, 1, offset, expected.length);
      assertThat(read.bytes()).isEqualTo(expected);
    }
  }

  @Test
  void whatIsWrittenIsOnAllReplicas_3_1() {
    byte[] first = bytes(100_000);
    DataId data = world.push(first, "n2", "n1", "n3");
    assertThat(((Written) world.write("n1", 1, data, 0)).offset()).isZero();
    byte[] second = bytes(60_000);
    data = world.push(second, ALL);
    assertThat(((Written) world.write("n1", 1, data, 100_000)).offset()).isEqualTo(100_000);
    assertOnAll(first, 0);
    assertOnAll(second, 100_000);
  }

  @Test
  void thePrimaryChoosesWhereARecordGoes_3_3() {
    assertThat(append(bytes(1_000))).isZero();
    assertThat(append(bytes(2_000))).isEqualTo(1_000);
    assertOnAll(bytes(2_000), 1_000);
  }

  @Test
  void aRecordThatDoesNotFitFillsTheChunkOnAllReplicas_3_3() {
    int quarter = (int) ChunkServerSim.CHUNK / 4;
    assertRefused(
        world.write("n1", 1, world.push(bytes(quarter + 1), ALL), GfsLimits.APPEND),
        Refusal.BAD_REQUEST);
    for (int i = 0; i < 3; i++) {
      append(bytes(quarter));
    }
    append(bytes(100));
    DataId data = world.push(bytes(quarter), ALL);
    assertRefused(world.write("n1", 1, data, GfsLimits.APPEND), Refusal.CHUNK_FULL);
    assertOnAll(new byte[quarter - 100], 3L * quarter + 100);
    assertRefused(
        world.write("n1", 1, world.push(bytes(1), ALL), GfsLimits.APPEND), Refusal.CHUNK_FULL);
  }

  @Test
  void aRepeatedWriteIsDoneOnce() {
    DataId data = world.push(bytes(1_000), ALL);
    world.write("n1", 1, data, GfsLimits.APPEND);
    append(bytes(10));
    assertThat(world.write("n1", 1, data, GfsLimits.APPEND)).extracting("offset").isEqualTo(0L);
    assertThat(((Bytes) world.read("n1", 1, 0, 0)).length()).isEqualTo(1_010);
  }

  @Test
  void aWriteBelowTheEndTellsWhetherTheSameBytesStandThere() {
    append(bytes(1_000));
    append(bytes(2_000));
    DataId same = world.push(bytes(1_000), ALL);
    assertThat(world.write("n1", 1, same, 0)).isInstanceOf(Written.class);
    DataId other = world.push(bytes(999), ALL);
    assertRefused(world.write("n1", 1, other, 0), Refusal.BAD_REQUEST);
    assertRefused(world.write("n1", 1, other, 2_999), Refusal.STALE);
    assertRefused(world.write("n1", 1, other, 3_001), Refusal.STALE);
    assertRefused(world.write("n1", 1, new DataId("nobody", 1), 0), Refusal.NO_DATA);
  }

  @Test
  void aSecondaryThatLacksTheDataGetsThemFromThePrimary() {
    DataId data = world.push(bytes(5_000), "n1");
    assertThat(world.write("n1", 1, data, 0)).isInstanceOf(Written.class);
    assertOnAll(bytes(5_000), 0);
  }

  @Test
  void aPrimaryRepeatsDataOnceThoughItsOrdersOvertakeThem() {
    DataId data = world.push(bytes(5_000), "n1");
    TwoPaths.open(world.sim);
    world.sim.network().impair("n1", "n2", TwoPaths.LANE, Duration.ofMillis(50), 0);
    List<String> pushes = new ArrayList<>();
    world.sim.traceTo(
        line -> {
          if (line.contains("n1 -> n2") && line.contains("Push")) {
            pushes.add(line);
          }
        });

    assertThat(world.write("n1", 1, data, 0)).isInstanceOf(Written.class);
    world.sim.runFor(Duration.ofMillis(100));

    assertThat(pushes).hasSize(1);
    assertOnAll(bytes(5_000), 0);
  }

  @Test
  void withoutASecondaryTheVersionIsOver() {
    append(bytes(1_000));
    DataId data = world.push(bytes(10), ALL);
    world.sim.node("n3").crash();
    assertRefused(world.write("n1", 1, data, 1_000), Refusal.STALE);
    ReplicaLost lost = world.await(ReplicaLost.class, any -> true);
    assertThat(lost).isEqualTo(new ReplicaLost(ChunkServerSim.server("n1"), HANDLE, 1, "n3"));
    assertRefused(world.write("n1", 1, data, 1_000), Refusal.STALE);
  }

  @Test
  void anOldPrimaryCanFinishNothing() {
    append(bytes(1_000));
    DataId data = world.push(bytes(10), ALL);
    assertThat(world.order("n2", new TakeVersion(world.master, world.nextId(), HANDLE, 2)).length())
        .isEqualTo(1_000);
    assertRefused(world.write("n1", 1, data, 1_000), Refusal.STALE);
  }

  @Test
  void aPrimaryThatStoodStillOrdersNothingAfterItsLease_3_1() {
    DataId data = world.push(bytes(10), ALL);
    world.sim.node("n1").pause();
    long id = world.nextId();
    world.tell("n1", new GfsMessage.Write(world.client, id, HANDLE, 1, data, 0, false));
    world.sim.runFor(Duration.ofSeconds(61));
    world.sim.node("n1").resume();
    assertRefused(world.answer(id), Refusal.STALE);
    world.sim.runFor(Duration.ofSeconds(10));
    assertThat(world.all(ReplicaLost.class, any -> true)).isEmpty();
  }

  @Test
  void anEarlyWriteWaitsAMomentForItsData() {
    long id = world.nextId();
    DataId data = new DataId("test", id + 1); // The number of the next push.
    world.tell("n1", new GfsMessage.Write(world.client, id, HANDLE, 1, data, 0, true));
    world.sim.runFor(Duration.ofMillis(20));
    assertThat(world.push(bytes(10), ALL)).isEqualTo(data);
    Duration pushed = world.sim.now();
    assertThat(world.answer(id)).isEqualTo(new GfsMessage.Written(id, 0));
    assertThat(world.sim.now().minus(pushed)).isLessThan(Duration.ofMillis(15));

    long other = world.nextId();
    DataId lost = new DataId("test", other);
    world.tell("n1", new GfsMessage.Write(world.client, other, HANDLE, 1, lost, 10, true));
    assertRefused(world.answer(other), Refusal.NO_DATA);
  }

  @Test
  void heartbeatsExtendALeaseThatIsNeeded_3_1() {
    for (int i = 0; i < 10; i++) {
      append(bytes(100));
      world.sim.runFor(Duration.ofSeconds(10));
    }
    world.answers = false;
    world.sim.runFor(Duration.ofSeconds(61));
    DataId data = world.push(bytes(10), ALL);
    assertRefused(world.write("n1", 1, data, GfsLimits.APPEND), Refusal.STALE);
  }

  @Test
  void aRevokedLeaseOrdersNothing() {
    DataId data = world.push(bytes(10), ALL);
    assertThat(
            world.order("n1", new RevokeLease(world.master, world.nextId(), HANDLE, 1)).refusal())
        .isNull();
    assertRefused(world.write("n1", 1, data, 0), Refusal.STALE);
  }

  @Test
  void whoDoesNotHearTheMasterAnswersNoReads() {
    append(bytes(100));
    world.answers = false;
    world.sim.runFor(Duration.ofSeconds(6));
    assertRefused(world.read("n2", 1, 0, 100), Refusal.NOT_YET);
    world.answers = true;
    world.sim.runFor(Duration.ofSeconds(2));
    assertThat(world.read("n2", 1, 0, 100)).isInstanceOf(Bytes.class);
    assertRefused(world.read("n2", 2, 0, 100), Refusal.STALE);
  }

  @Test
  void acknowledgedBytesSurviveALossOfPowerEverywhere() {
    append(bytes(70_000));
    append(bytes(30_000));
    world.got.clear();
    for (String server : ALL) {
      world.sim.node(server).crash();
    }
    for (String server : ALL) {
      world.sim.node(server).restart();
      world.tell(server, new GfsMessage.MasterAt(world.master));
      Register part = world.await(Register.class, r -> r.server().node().equals(server));
      assertThat(part.replicas()).containsExactly(new ReplicaReport(HANDLE, 1, 100_000));
    }
    world.sim.runFor(Duration.ofSeconds(1));
    assertOnAll(bytes(30_000), 70_000);
  }

  /** Readers go by this where the master tells no committed length. */
  @Test
  void aTornReplicaTellsItsReadersThatItMayEndTooSoon() throws IOException {
    append(bytes(1_000));
    SimFiles files = world.sim.node("n2").files();
    world.sim.runUntil(
        "the journal is empty",
        () -> files.list().stream().noneMatch(file -> file.endsWith(".journal")),
        Duration.ofMinutes(5));
    world.sim.node("n2").crash();
    files.append(DATA, new byte[10]);
    files.sync(DATA);
    world.sim.node("n2").restart();
    world.tell("n2", new GfsMessage.MasterAt(world.master));
    world.sim.runFor(Duration.ofSeconds(2));

    assertThat(((Bytes) world.read("n2", 1, 0, 2_000)).torn()).isTrue();
    assertThat(((Bytes) world.read("n3", 1, 0, 2_000)).torn()).isFalse();
  }

  @Test
  void lateOrdersDoNoHarm() {
    var cut = new CutReplica(world.master, world.nextId(), HANDLE, 1, 0);
    assertThat(world.order("n2", cut).refusal()).isNull();
    append(bytes(1_000));
    var again = new CutReplica(world.master, world.nextId(), HANDLE, 1, 0);
    assertThat(world.order("n2", again).refusal()).isNotNull();
    world.sim.node("n1").crash();
    world.sim.node("n1").restart();
    world.sim.runFor(Duration.ofSeconds(1));
    assertThat(world.grant(1, 0, ALL).refusal()).isNotNull();
    assertThat(world.grant(1, 1_000, ALL).refusal()).isNotNull();
  }

  @Test
  void aDamagedBlockDoesNotLeaveAndTheMasterIsTold_5_2() throws IOException {
    append(bytes(100_000));
    world.sim.node("n2").files().rot(DATA, 80_000);
    assertThat(world.read("n2", 1, 0, 65_536)).isInstanceOf(Bytes.class);
    assertRefused(world.read("n2", 1, 0, 65_537), Refusal.DAMAGED);
    Heartbeat told = world.await(Heartbeat.class, beat -> !beat.damaged().isEmpty());
    assertThat(told.server().node()).isEqualTo("n2");
    assertThat(told.damaged()).containsExactly(HANDLE);
  }

  @Test
  void aFullDiskKeepsWhatItHasAndRecovers() {
    append(bytes(1_000));
    world.sim.node("n1").disk().full(true);
    world.sim.runFor(Duration.ofSeconds(2));
    DataId data = world.push(bytes(10), ALL);
    assertRefused(world.write("n1", 1, data, 1_000), Refusal.NO_ROOM);
    assertOnAll(bytes(1_000), 0);
    world.sim.node("n1").disk().full(false);
    world.sim.runFor(Duration.ofSeconds(2));
    assertThat(world.write("n1", 1, data, 1_000)).isInstanceOf(Written.class);
  }

  @Test
  void aCopyIsAReplicaWhenAllOfItIsThere_4_3() {
    append(bytes(100_000));
    append(bytes(100_001));
    String[] two = {"n1", "n2"};
    for (String server : two) {
      world.order(server, new TakeVersion(world.master, world.nextId(), HANDLE, 2));
    }
    var copy =
        new CopyReplica(
            world.master,
            world.nextId(),
            HANDLE,
            2,
            200_001,
            ChunkServerSim.server("n1"),
            2,
            0,
            HANDLE,
            0);
    assertThat(world.order("n3", copy).refusal()).isNull();
    assertThat(((Bytes) world.read("n3", 2, 100_000, 200_000)).bytes()).isEqualTo(bytes(100_001));
    assertThat(world.grant(2, 200_001, ALL).refusal()).isNull();
    DataId data = world.push(bytes(10), ALL);
    assertThat(world.write("n1", 2, data, 200_001)).isInstanceOf(Written.class);
  }

  /** Seed 3600218 found a copy that was confirmed, and then only on the disk. */
  @Test
  void aCopyOutlivesTheDeletionOfTheStaleReplica() {
    append(bytes(20));
    Heartbeat beat = world.await(Heartbeat.class, one -> one.server().node().equals("n3"));
    for (int round = 0; round < 20; round++) {
      long version = round + 2L;
      world.order("n1", new TakeVersion(world.master, world.nextId(), HANDLE, version));
      long id = world.nextId();
      world.sim.node("n1").pause();
      world.tell(
          "n3",
          new CopyReplica(
              world.master,
              id,
              HANDLE,
              version,
              20,
              ChunkServerSim.server("n1"),
              version,
              0,
              HANDLE,
              0));
      world.sim.runFor(Duration.ofMillis(20));
      // The last bytes and the order to delete wait together, so their work on the disk races.
      world.sim.node("n3").pause();
      world.sim.node("n1").resume();
      world.sim.runFor(Duration.ofMillis(20));
      var stale = List.of(new ReplicaReport(HANDLE, version - 1, 20));
      world.tell(
          "n3",
          new HeartbeatSeen(
              world.master, beat.incarnation(), beat.sentNanos(), List.of(), stale, 60_000));
      world.sim.runFor(Duration.ofMillis(20));
      world.sim.node("n3").resume();
      assertThat(world.await(ReplicaDone.class, done -> done.id() == id).refusal()).isNull();
      world.sim.runFor(Duration.ofMillis(50));

      assertThat(world.read("n3", version, 0, 20)).extracting("bytes").isEqualTo(bytes(20));
    }
  }

  @Test
  void aDrainingServerFinishesItsWritesAndTakesNothingNew() {
    DataId first = world.push(bytes(10), ALL);
    DataId second = world.push(bytes(20), ALL);
    world.sim.node("n3").pause();
    long id = world.nextId();
    world.tell("n1", new GfsMessage.Write(world.client, id, HANDLE, 1, first, 0, false));
    world.sim.runFor(Duration.ofMillis(200));

    world.drain("n1");

    assertThat(world.await(Heartbeat.class, Heartbeat::draining).server().node()).isEqualTo("n1");
    world.sim.runFor(Duration.ofSeconds(1));
    assertThat(world.drained).isEmpty();
    world.sim.node("n3").resume();
    assertThat(world.answer(id)).isInstanceOf(Written.class);
    world.sim.runUntil("drained", () -> world.drained.contains("n1"), Duration.ofSeconds(1));
    assertRefused(world.write("n1", 1, second, 10), Refusal.STALE);
    var create =
        new GfsMessage.CreateReplica(world.master, world.nextId(), HANDLE + 1, 1, 0, false);
    assertThat(world.order("n1", create).refusal()).isEqualTo(Refusal.NO_ROOM);
    assertOnAll(bytes(10), 0);
  }

  @Test
  void garbageIsDeleted_4_4() {
    append(bytes(1_000));
    SimFiles files = world.sim.node("n2").files();
    assertThat(files.exists(DATA)).isTrue();
    world.garbage = List.of(new ReplicaReport(HANDLE, 1, 0));
    world.sim.runUntil("deleted", () -> !files.exists(DATA), Duration.ofSeconds(3));
    assertRefused(world.read("n2", 1, 0, 10), Refusal.NOT_FOUND);
  }

  @Test
  void garbageThatHasANewerVersionStaysAndIsReported() {
    world.order("n2", new TakeVersion(world.master, world.nextId(), HANDLE, 2));
    world.got.clear();
    world.garbage = List.of(new ReplicaReport(HANDLE, 1, 0));
    assertThat(world.await(GfsMessage.ReplicaDone.class, any -> true))
        .extracting("server", "version", "refusal")
        .containsExactly("n2", 2L, null);
    assertThat(world.sim.node("n2").files().exists(DATA)).isTrue();
  }

  @Test
  void aFileThatIsGoneIsReportedThoughNobodyReadsIt() {
    append(bytes(1_000));
    world.sim.node("n2").files().lose(DATA);
    Heartbeat told = world.await(Heartbeat.class, beat -> !beat.damaged().isEmpty());
    assertThat(told.server().node()).isEqualTo("n2");
  }

  @Test
  void dataThatDoNotFitTheirChecksumsAreNotWritten_5_2() {
    append(bytes(10));
    DataId data = new DataId("test", world.nextId());
    byte[] bytes = bytes(70_000);
    int[] sums = Checksums.ofBlocks(bytes, bytes.length);
    bytes[66_000] ^= 1;
    world.tell("n1", new GfsMessage.Push(world.client, data, bytes, sums, List.of()));
    assertRefused(world.write("n1", 1, data, GfsLimits.APPEND), Refusal.NO_DATA);
    assertThat(append(bytes(20))).isEqualTo(10);
  }

  @Test
  void aFailingDiskEndsTheVersionAndLosesNothing() {
    append(bytes(1_000));
    DataId first = world.push(bytes(10), ALL);
    world.sim.node("n2").disk().failNext(1);
    assertRefused(world.write("n1", 1, first, GfsLimits.APPEND), Refusal.STALE);
    assertThat(world.await(ReplicaLost.class, any -> true).server()).isEqualTo("n2");
    var take = new TakeVersion(world.master, world.nextId(), HANDLE, 2);
    assertThat(world.order("n2", take))
        .extracting("refusal", "length")
        .containsExactly(null, 1_000L);
    assertOnAll(bytes(1_000), 0);
  }

  @Test
  void aPrimaryAnswersOnlyWhenItsOwnDiskHasTheWrite_3_1() {
    DataId data = world.push(bytes(10), ALL);
    world.hangingDisks.add("n1");

    world.tell(
        "n1",
        new GfsMessage.Write(
            world.client, world.nextId(), HANDLE, 1, data, GfsLimits.APPEND, false));
    world.sim.runFor(Duration.ofSeconds(1));

    assertThat(FoundReplica.of(world.sim.node("n2").files(), HANDLE).bytes()).hasSize(10);
    assertThat(world.got).noneMatch(Written.class::isInstance);
  }
}
