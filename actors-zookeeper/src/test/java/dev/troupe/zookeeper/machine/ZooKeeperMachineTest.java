package dev.troupe.zookeeper.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.forms.StoredForms;
import dev.troupe.zookeeper.ZooKeeperKryo;
import dev.troupe.zookeeper.backup.Backup;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.SaslIds;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Limits;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import dev.troupe.zookeeper.server.Feed;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.ReadRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules of the log, without actors and in log time. */
class ZooKeeperMachineTest {
  private static final int TIMEOUT = 4_000;

  private final List<Applied> steps = new ArrayList<>();
  private final ZooKeeperMachine machine = new ZooKeeperMachine(steps::add);
  private Limits limits = new Limits(1 << 20, 1_000, 0);
  private Origin origin = new Origin(1, 1);
  private long time = 1_000_000;
  private long session;
  private long written;

  @BeforeEach
  void connect() {
    machine.advanceTime(time);
    Applied.Cause cause =
        apply(
            new ZooKeeperEvent.Connected(origin, session, new byte[16], TIMEOUT, 1, "n1", "here"));
    session = ((Applied.Attached) cause).session().id();
    written = 0;
  }

  private Applied.Cause apply(ZooKeeperEvent event) {
    machine.apply(0, time, ZooKeeperKryo.CODEC.toBytes(event));
    return steps.get(steps.size() - 1).cause();
  }

  private Applied.Cause propose(Origin from, long sequence, Request.Write write) {
    return apply(new ZooKeeperEvent.Written(from, session, sequence, List.of(), limits, write));
  }

  private Response write(Request.Write write) {
    return ((Applied.Answered) propose(origin, ++written, write)).response();
  }

  private static Request.Create create(String path, CreateMode mode) {
    return new Request.Create(path, null, Acl.OPEN, mode, mode == CreateMode.TTL ? 700 : -1, false);
  }

  /** Lets log time pass as a leader does: by a tick at each deadline. */
  private void pass(long millis) {
    long end = time + millis;
    while (time < end) {
      long deadline = Math.max(time + 1, machine.nextDeadline());
      time = Math.min(end, deadline);
      machine.advanceTime(time);
      if (time == deadline) {
        machine.tick(time);
      }
    }
  }

  /** Lets log time pass as a leader does that cannot commit: it stamps what others propose. */
  private void stall(long millis) {
    for (long end = time + millis; time < end; ) {
      time += 100;
      machine.advanceTime(time);
      apply(new ZooKeeperEvent.Touched(1, 1, new long[0]));
    }
  }

  private boolean has(String path) {
    return machine.tree().find(path) != null;
  }

  @Test
  void aSilentSessionEndsSoonAfterItsTimeoutAndNotBefore() {
    write(create("/e", CreateMode.EPHEMERAL));
    pass(TIMEOUT - 1);
    apply(new ZooKeeperEvent.Touched(1, 1, new long[] {session}));
    pass(TIMEOUT);
    assertThat(has("/e")).isTrue();
    pass(TIMEOUT / 16 + SessionClock.TICK_MILLIS);
    assertThat(has("/e")).isFalse();
    assertThat(machine.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aSessionGetsItsWholeTimeoutAfterAnOutage() {
    write(create("/e", CreateMode.EPHEMERAL));
    pass(TIMEOUT);
    stall(2 * TIMEOUT);
    pass(TIMEOUT);
    assertThat(has("/e")).isTrue();
    pass(1_500);
    assertThat(has("/e")).isFalse();
  }

  /** A leader that wakes up stamps a tick and a renewal, and commits both only 0.9 s later. */
  @Test
  void theWaitOfALateTickDoesNotCountAgainstARenewalBehindIt() {
    write(create("/e", CreateMode.EPHEMERAL));
    time += 1_500;
    pass(1);
    apply(new ZooKeeperEvent.Touched(1, 1, new long[] {session}));
    time += 900;
    pass(TIMEOUT + 1);
    assertThat(has("/e")).isTrue();
    pass(SessionClock.TICK_MILLIS);
    assertThat(has("/e")).isFalse();
  }

  /** A dead client's locks are freed although the disks stall more often than its timeout. */
  @Test
  void shortStallsDelayASessionsEndAndDoNotPreventIt() {
    write(create("/e", CreateMode.EPHEMERAL));
    for (int stalls = 1; stalls <= 6; stalls++) {
      stall(1_500);
      pass(1_001);
      assertThat(has("/e")).as("after %d stalls", stalls).isEqualTo(stalls < 5);
    }
  }

  @Test
  void aSessionOfASnapshotOfFormat1KeepsItsTime() throws IOException {
    String saved = Files.readString(Path.of("src/test/resources/snapshot-1.hex")).strip();
    machine.restore(new ByteArrayInputStream(HexFormat.of().parseHex(saved)));
    pass(TIMEOUT);
    assertThat(has("/c/ü0000000000")).isTrue();
    pass(TIMEOUT / 16 + SessionClock.TICK_MILLIS);
    assertThat(has("/c/ü0000000000")).isFalse();
  }

  @Test
  void aSessionGetsItsWholeTimeoutFromANewLeaderThoughTheLogHasNoGap() {
    write(create("/e", CreateMode.EPHEMERAL));
    pass(TIMEOUT);
    time += 900;
    machine.newLeader(time);
    machine.advanceTime(time);
    pass(TIMEOUT);
    assertThat(has("/e")).isTrue();
    pass(1_000);
    assertThat(has("/e")).isFalse();
  }

  @Test
  void noWritePassesALostOneOrFollowsItsSessionsMove() {
    Origin old = origin;
    assertThat(propose(old, 2, create("/gap", CreateMode.PERSISTENT)))
        .isInstanceOf(Applied.Rejected.class);
    origin = new Origin(2, 1);
    connect();
    assertThat(propose(old, 1, create("/late", CreateMode.PERSISTENT)))
        .isInstanceOf(Applied.Rejected.class);
    assertThat(machine.tree().zxid()).isZero();
  }

  @Test
  void noSessionIsOpenedBeyondTheirNumber() {
    assertThat(apply(new ZooKeeperEvent.Connected(origin, 0, new byte[16], TIMEOUT, 1, "n1", "")))
        .isInstanceOf(Applied.Rejected.class);
  }

  @Test
  void aContainerWaitsForItsFirstChildUnlessTheSettingsSayOtherwise() {
    write(create("/kept", CreateMode.CONTAINER));
    write(create("/used", CreateMode.CONTAINER));
    write(create("/used/ttl", CreateMode.TTL));
    limits = new Limits(1 << 20, 1_000, 3_000);
    write(create("/unused", CreateMode.CONTAINER));
    pass(699);
    assertThat(has("/used/ttl")).isTrue();
    pass(1_000);
    assertThat(List.of(has("/used/ttl"), has("/used"))).containsExactly(false, true);
    pass(1);
    assertThat(List.of(has("/used"), has("/unused"))).containsExactly(false, true);
    pass(60_000);
    assertThat(List.of(has("/unused"), has("/kept"))).containsExactly(false, true);
  }

  @Test
  void aFullTreeTakesOnlyWhatNeedsNoRoom() {
    long empty = machine.tree().root().totals().heapBytes();
    write(create("/a", CreateMode.EPHEMERAL));
    assertThat(write(new Request.SetData("/a", new byte[1 << 20], -1)))
        .isEqualTo(new Response.Failed(ErrorCode.QUOTA_EXCEEDED));
    write(new Request.SetData("/a", new byte[1000], -1));
    limits = new Limits(0, 1, 0);
    assertThat(write(new Request.SetData("/a", new byte[1000], -1)))
        .isInstanceOf(Response.Status.class);
    assertThat(write(new Request.Delete("/a", -1))).isEqualTo(Response.Done.DELETED);
    assertThat(machine.tree().root().totals().heapBytes()).isEqualTo(empty);
  }

  /** Read anew for each operation, the limits or the list would hold up the group for minutes. */
  @Test
  @Tag("slow")
  @Timeout(60)
  void aLongMultiIsQuickUnderLongLimitsAndALongAcl() {
    limits = new Limits(8 << 20, 1_000, 0);
    List<Acl> acl = new ArrayList<>();
    for (int i = 0; i < 999; i++) {
      acl.add(new Acl(Acl.ALL, new Id(Id.IP, "10." + i / 256 + "." + i % 256 + ".0/24")));
    }
    acl.addAll(Acl.OPEN);
    write(new Request.Create("/a", null, acl, CreateMode.PERSISTENT, -1, false));
    write(create("/zookeeper/quota/a", CreateMode.PERSISTENT));
    write(create("/zookeeper/quota/a/zookeeper_limits", CreateMode.PERSISTENT));
    byte[] commas = ",".repeat(1 << 20).getBytes(StandardCharsets.UTF_8);
    write(new Request.SetData("/zookeeper/quota/a/zookeeper_limits", commas, 0));
    write(new Request.Multi(Collections.nCopies(45_000, new Request.SetData("/a", null, -1))));
    assertThat(machine.tree().find("/a").stat().version()).isEqualTo(45_000);
  }

  @Test
  void theDeepestTreeIsSavedAndNoDeeperOneIsMade() throws IOException {
    String path = "";
    for (int depth = 0; depth < Paths.MAX_DEPTH; depth++) {
      path += "/d";
      write(create(path, CreateMode.PERSISTENT));
    }
    assertThat(write(create(path + "/d", CreateMode.PERSISTENT)))
        .isEqualTo(new Response.Failed(ErrorCode.BAD_ARGUMENTS));
    assertThat(restored(saved(machine)).tree().find(path)).isNotNull();
  }

  private static byte[] saved(ZooKeeperMachine machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.capture().writeTo(out);
    return out.toByteArray();
  }

  private static ZooKeeperMachine restored(byte[] snapshot) throws IOException {
    ZooKeeperMachine other = new ZooKeeperMachine(step -> {});
    other.restore(new ByteArrayInputStream(snapshot));
    return other;
  }

  private ZooKeeperEvent.Piece piece(Request.Write write, int number) {
    byte[] whole =
        ZooKeeperKryo.CODEC.toBytes(
            new ZooKeeperEvent.Written(origin, session, 1, List.of(), limits, write));
    byte[] third =
        Arrays.copyOfRange(whole, whole.length * number / 3, whole.length * (number + 1) / 3);
    return new ZooKeeperEvent.Piece(origin, session, 1, number, third, number == 2);
  }

  @Test
  void aWriteInPiecesGoesOnBehindASnapshot() throws IOException {
    Request.Write write = create("/long", CreateMode.PERSISTENT);
    apply(piece(write, 0));
    apply(piece(write, 1));
    ZooKeeperMachine other = restored(saved(machine));
    other.apply(0, time, ZooKeeperKryo.CODEC.toBytes(piece(write, 2)));
    assertThat(other.tree().find("/long")).isNotNull();
    assertThat(saved(other)).startsWith(0, 0, 0, 2);
  }

  @Test
  void aWriteThatLacksAPieceIsNotExecutedAndGoesWithItsConnection() throws IOException {
    Request.Write write = create("/long", CreateMode.PERSISTENT);
    apply(piece(write, 0));
    assertThat(apply(piece(write, 2))).isInstanceOf(Applied.Rejected.class);
    assertThat(machine.tree().find("/long")).isNull();
    assertThat(saved(machine)).startsWith(0, 0, 0, 3);
    origin = new Origin(1, 2);
    connect();
    assertThat(saved(machine)).startsWith(0, 0, 0, 2);
  }

  /** Clients that give up their long writes need not come back, and their sessions stay a while. */
  @Test
  void onlyTheLastUnfinishedWriteOfEachServerIsHeld() throws IOException {
    Request.Write write = create("/long", CreateMode.PERSISTENT);
    apply(piece(write, 0));
    int length = 100_000;
    for (int number = 1; number <= 10; number++) {
      Origin from = new Origin(2, number);
      Applied.Cause cause =
          apply(new ZooKeeperEvent.Connected(from, 0, new byte[16], TIMEOUT, 99, "n2", "there"));
      long id = ((Applied.Attached) cause).session().id();
      apply(new ZooKeeperEvent.Piece(from, id, 1, 0, new byte[length], false));
    }
    assertThat(saved(machine).length).isBetween(length, 2 * length);
    apply(piece(write, 1));
    apply(piece(write, 2));
    assertThat(has("/long")).isTrue();
  }

  /** A client may ask for it thousands of times before it takes the first reply. */
  @Test
  void aReplyHoldsNoCopyOfAnAcl() {
    Id user = new Id(Id.SASL, "kafka");
    Acl anyone = new Acl(Acl.READ, Id.ANYONE);
    Acl digest = new Acl(Acl.ALL, new Id(Id.DIGEST, "app:hash"));
    write(SaslIds.stored(new Request.SetAcl("/", List.of(new Acl(1, user), anyone, digest), -1)));
    ReadRules rules = new ReadRules(machine.tree(), session, List.of(), 1024, (kind, path) -> {});
    List<Acl> shown = ((Response.Acls) rules.answer(new Request.GetAcl("/"))).acl();
    assertThat(shown)
        .containsExactly(new Acl(1, user), anyone, new Acl(Acl.ALL, new Id(Id.DIGEST, "app:x")));
    assertThat(shown.get(0).id().id())
        .as("a name is made when it is needed")
        .isNotSameAs(shown.get(0).id().id());
  }

  /** A log may have such an entry from a member without SASL, whose client was told so. */
  @Test
  void theSchemeSaslStaysInvalidInTheLog() {
    List<Acl> acl = List.of(new Acl(Acl.ALL, new Id(Id.SASL, "kafka")));
    assertThat(write(new Request.SetAcl("/", acl, -1)))
        .isEqualTo(new Response.Failed(ErrorCode.INVALID_ACL));
  }

  private void makeOneOfEachKind() {
    write(create("/c", CreateMode.CONTAINER));
    write(create("/c/ü", CreateMode.EPHEMERAL_SEQUENTIAL));
    write(create("/t", CreateMode.TTL));
    write(new Request.SetData("/t", new byte[] {7}, 0));
    write(new Request.SetAcl("/t", List.of(new Acl(Acl.READ, new Id(Id.IP, "::1/64"))), 0));
    apply(new ZooKeeperEvent.Restored(5, 0, new byte[] {8}, false, limits));
  }

  @Test
  void aRestoredSnapshotHasTheSameIndexesAndSums() throws IOException {
    makeOneOfEachKind();
    ZooKeeperMachine other = restored(saved(machine));
    assertThat(saved(other)).isEqualTo(saved(machine));
    assertThat(other.tree().deadlines()).isEqualTo(machine.tree().deadlines()).hasSize(1);
    assertThat(other.tree().ephemerals()).isEqualTo(machine.tree().ephemerals()).hasSize(1);
    assertThat(other.tree().root().totals()).isEqualTo(machine.tree().root().totals());
  }

  /** What logs, snapshots and backups hold stays readable. -Dforms.rewrite=true renews the file. */
  @Test
  void eachStoredFormBeginsAsItDid() throws IOException {
    makeOneOfEachKind();
    List<String> now =
        new ArrayList<>(
            ZooKeeperKryo.CODEC.rows().stream()
                .filter(row -> row.type().getName().startsWith("dev.troupe.zookeeper."))
                .map(row -> StoredForms.of(row.id(), row.type()))
                .toList());
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    Backup.write(machine.tree(), backup);
    now.add("snapshot " + HexFormat.of().formatHex(saved(machine)));
    now.add("backup " + HexFormat.of().formatHex(backup.toByteArray()));
    assertThat(StoredForms.changed(Path.of("src/test/resources/forms.txt"), now)).isEmpty();
  }

  @Test
  void aServerThatFallsFarBehindSkipsToTheNewestTree() {
    Feed feed = new Feed();
    var machineSide = feed.forNewMachine();
    for (int zxid = 1; zxid <= 200_000; zxid++) {
      machineSide.accept(new Applied(DataTree.INITIAL.at(zxid), List.of(), new Applied.Changed()));
    }
    List<Applied> taken = new ArrayList<>();
    feed.drain(Integer.MAX_VALUE, taken::add);
    assertThat(taken.get(0).cause()).isInstanceOf(Applied.Skipped.class);
    assertThat(taken).hasSizeLessThan(100_000);
    assertThat(taken.get(0).tree().zxid() + taken.size() - 1).isEqualTo(200_000);
  }
}
