package dev.troupe.zookeeper.protocol;

import static dev.troupe.zookeeper.RawClient.frame;
import static dev.troupe.zookeeper.RawClient.jute;
import static dev.troupe.zookeeper.RawClient.request;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.zookeeper.RawClient;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One connection pays for its mistakes, and no other notices. */
@Tag("slow")
@Timeout(120)
class BadRequestsTest {
  private static final byte[] DATA = {1, 2, 3};
  private static final List<Map.Entry<Integer, Record>> WELL_FORMED =
      List.of(
          Map.entry(OpCode.create, new CreateRequest("/f", DATA, OPEN_ACL_UNSAFE, 2)),
          Map.entry(OpCode.createTTL, new CreateTTLRequest("/f", DATA, OPEN_ACL_UNSAFE, 6, 50)),
          Map.entry(OpCode.delete, new DeleteRequest("/f", -1)),
          Map.entry(OpCode.exists, new ExistsRequest("/f", false)),
          Map.entry(OpCode.getData, new GetDataRequest("/f", false)),
          Map.entry(OpCode.setData, new SetDataRequest("/f", DATA, -1)),
          Map.entry(OpCode.getACL, new GetACLRequest("/f")),
          Map.entry(OpCode.setACL, new SetACLRequest("/fuzz", OPEN_ACL_UNSAFE, -1)),
          Map.entry(OpCode.getChildren2, new GetChildren2Request("/f", false)),
          Map.entry(OpCode.sync, new SyncRequest("/f")),
          Map.entry(OpCode.removeWatches, new RemoveWatchesRequest("/f", 3)),
          Map.entry(OpCode.checkWatches, new CheckWatchesRequest("/f", 3)),
          Map.entry(OpCode.addWatch, new AddWatchRequest("/f", 1)),
          Map.entry(OpCode.getEphemerals, new GetEphemeralsRequest("/f")),
          Map.entry(
              OpCode.multi,
              new MultiOperationRecord(
                  List.of(
                      Op.create("/m", DATA, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                      Op.check("/m", 0),
                      Op.delete("/m", 0)))),
          Map.entry(OpCode.multiRead, new MultiOperationRecord(List.of(Op.getData("/f")))));

  @TempDir static Path folder;
  private static TestEnsemble ensemble;
  private static org.apache.zookeeper.ZooKeeper healthy;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    ensemble =
        new TestEnsemble(
            folder, 1, "stall-timeout = 3 s, min-session-timeout = 20 s, max-watch-bytes = 5 MiB");
    port = ensemble.port(0);
    healthy = ensemble.client(0);
    healthy.create("/healthy", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    healthy.create("/large", new byte[1_000_000], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  @AfterEach
  void theHealthyClientGoesOn() throws Exception {
    healthy.setData("/healthy", DATA, -1);
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  /** That includes the create without a body. */
  @Test
  void eachRequestThatIsCutShortIsRefusedAlone() throws Exception {
    try (RawClient client = RawClient.connected(port)) {
      for (Map.Entry<Integer, Record> sample : WELL_FORMED) {
        byte[] whole = jute(sample.getValue());
        for (int length = 0; length < whole.length; length++) {
          client.send(request(length, sample.getKey(), Arrays.copyOf(whole, length)));
          RawClient.Answer answer = client.next();
          assertThat(List.of(answer.xid(), answer.error())).containsExactly(length, -5);
        }
      }
    }
  }

  /** A client ignores the error of these, and would go on without its watches. */
  @Test
  void aRequestOfTheReconnectThatIsCutShortEndsItsConnection() throws Exception {
    List<String> one = List.of("/f");
    byte[] first = jute(new SetWatches(0, one, one, one));
    byte[] second = jute(new SetWatches2(0, one, one, one, one, one));
    for (var sample : Map.of(OpCode.setWatches, first, OpCode.setWatches2, second).entrySet()) {
      for (int length = 0; length < sample.getValue().length; length++) {
        try (RawClient client = RawClient.connected(port)) {
          client.send(request(-8, sample.getKey(), Arrays.copyOf(sample.getValue(), length)));
          assertThat(client.framesUntilClosed()).isZero();
        }
      }
    }
  }

  @Test
  void anAuthenticationThatIsCutShortIsRefused() throws Exception {
    byte[] whole = jute(new AuthPacket(0, "digest", "user:secret".getBytes(UTF_8)));
    for (int length = 0; length < whole.length; length++) {
      try (RawClient client = RawClient.connected(port)) {
        client.send(request(-4, OpCode.auth, Arrays.copyOf(whole, length)));
        assertThat(client.next().error()).isEqualTo(-5);
      }
    }
  }

  @Test
  void watchesBeyondTheLongestRequestEndTheirConnection() throws Exception {
    byte[] many = jute(new SetWatches(0, null, Collections.nCopies(200_000, "/f"), null));
    try (RawClient client = RawClient.connected(port)) {
      assertThat(client.send(request(-8, OpCode.setWatches, many)).framesUntilClosed()).isZero();
    }
  }

  /** Gone through for each check, the lists would hold up the member until its sessions expire. */
  @Test
  @Timeout(20)
  void manyEventsAndReadsAreQuickUnderLongAcls() throws Exception {
    List<ACL> acl = new ArrayList<>(OPEN_ACL_UNSAFE);
    for (int i = 0; i < 999; i++) {
      acl.add(
          new ACL(
              1,
              new org.apache.zookeeper.data.Id("ip", "10.0.0." + i % 250 + "/" + (29 + i / 250))));
    }
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < 100; i++) { // each has a list of its own, and they take turns
      paths.add(healthy.create("/l" + i, null, acl, CreateMode.PERSISTENT));
    }
    List<String> inTurn = Collections.nCopies(500, paths).stream().flatMap(List::stream).toList();
    byte[] many = jute(new SetWatches(0, inTurn, null, null));
    try (RawClient client = RawClient.connected(port)) {
      for (int round = 0; round < 10; round++) {
        client.send(request(-8, OpCode.setWatches, many));
        for (int event = 0; event < 50_000; event++) {
          assertThat(client.next().xid()).isEqualTo(Reply.NOTIFICATION);
        }
        assertThat(client.next().xid()).isEqualTo(-8);
      }
      byte[] read = request(1, OpCode.exists, jute(new ExistsRequest(paths.get(0), false)));
      ByteBuffer reads = ByteBuffer.allocate(1_000 * read.length);
      while (reads.hasRemaining()) {
        reads.put(read);
      }
      for (int round = 0; round < 100; round++) {
        client.send(reads.array());
        for (int i = 0; i < 1_000; i++) {
          assertThat(client.next().error()).isZero();
        }
      }
    }
  }

  /** Each watcher's events fit its own limit, but those of all do not fit the member's. */
  @Test
  void aFloodOfEventsEndsOnlyAsManyConnectionsAsItMust() throws Exception {
    int changes = 10_000;
    healthy.create("/w", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    List<RawClient> watchers = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      watchers.add(RawClient.connected(port));
      watchers.get(i).ask(OpCode.addWatch, new AddWatchRequest("/w", 0));
    }
    healthy.multi(Collections.nCopies(changes, Op.setData("/w", null, -1)));
    int served = 0;
    for (RawClient watcher : watchers) {
      try (watcher) {
        int frames = watcher.send(request(1, OpCode.closeSession, new byte[0])).framesUntilClosed();
        assertThat(frames).isIn(0, changes + 1);
        served += Math.min(1, frames);
      }
    }
    assertThat(served).isEqualTo(58); // 5 MiB hold so many times 10,000 events of 9 bytes
  }

  @Test
  void eachDamagedRequestGetsOneReplyInItsTurn() throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    int[] lengths = {-2, -1, 0, 1 << 20, Integer.MAX_VALUE, Integer.MIN_VALUE};
    try (RawClient client = RawClient.connected(port)) {
      for (int round = 0; round < 25; round++) {
        for (int xid = 0; xid < 100; xid++) {
          Map.Entry<Integer, Record> sample = WELL_FORMED.get(random.nextInt(WELL_FORMED.size()));
          byte[] body = jute(sample.getValue());
          if (random.nextBoolean()) {
            body[random.nextInt(body.length)] = (byte) random.nextInt();
          } else {
            int length = lengths[random.nextInt(lengths.length)];
            ByteBuffer.wrap(body).putInt(random.nextInt(body.length - 3), length);
          }
          client.send(request(xid, sample.getKey(), body));
        }
        for (int xid = 0; xid < 100; ) {
          int answered = client.next().xid();
          if (answered != Reply.NOTIFICATION) {
            assertThat(answered).isEqualTo(xid++);
          }
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", "/a/", "//a", "/a/../b", "/.", "/a\u0000", "/\ud83d\ude00"})
  void anInvalidPathIsABadArgument(String path) throws Exception {
    try (RawClient client = RawClient.connected(port)) {
      assertThat(
              client.ask(OpCode.create, new CreateRequest(path, DATA, OPEN_ACL_UNSAFE, 0)).error())
          .isEqualTo(-8);
      assertThat(client.ask(OpCode.exists, new ExistsRequest(path, true)).error()).isEqualTo(-8);
    }
  }

  @Test
  void anUnknownOperationIsUnimplemented() throws Exception {
    try (RawClient client = RawClient.connected(port)) {
      assertThat(client.send(request(7, 4711, DATA)).next().error()).isEqualTo(-6);
      assertThat(client.ping().next().xid()).isEqualTo(-2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 7, Integer.MAX_VALUE})
  void anImpossibleLengthEndsTheConnection(int length) throws Exception {
    byte[] bytes = ByteBuffer.allocate(11).putInt(length).array();
    try (RawClient known = RawClient.connected(port);
        RawClient fresh = new RawClient(port)) {
      assertThat(known.send(bytes).framesUntilClosed()).isZero();
      assertThat(fresh.send(bytes).framesUntilClosed()).isZero();
    }
  }

  @Test
  void silenceAndHalfRequestsEndTheirConnections() throws Exception {
    List<RawClient> stalled = new ArrayList<>(List.of(new RawClient(port)));
    for (int i = 0; i < 30; i++) { // together they announce more than the port has room for
      stalled.add(RawClient.connected(port).send(ByteBuffer.allocate(9).putInt(1_000_000).array()));
    }
    theHealthyClientGoesOn();
    for (RawClient client : stalled) {
      try (client) {
        assertThat(client.framesUntilClosed()).isZero();
      }
    }
    healthy.setData("/large", new byte[1_000_000], -1);
  }

  @Test
  void aClientThatNeverReadsLosesItsConnection() throws Exception {
    byte[] read = request(1, OpCode.getData, jute(new GetDataRequest("/large", false)));
    try (RawClient deaf = RawClient.connected(port)) {
      // It asks for terabytes. Its own writes block when the port stops reading, and then fail.
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 10_000_000; i++) {
                  deaf.send(read);
                }
              })
          .isInstanceOf(java.net.SocketException.class);
    }
    assertThat(healthy.getData("/large", false, null)).hasSize(1_000_000);
  }

  @Test
  void anOldHandshakeWithoutTheLastByteIsTaken() throws Exception {
    byte[] hello = jute(new ConnectRequest(0, 0, 1, 0, new byte[16], false));
    try (RawClient client = new RawClient(port)) {
      client.send(frame(Arrays.copyOf(hello, hello.length - 1)));
      assertThat(client.granted().timeoutMillis()).isEqualTo(20_000);
    }
  }

  /** ClickHouse reads its 36 bytes, and would take a further one for the next frame's start. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aHandshakeIsAnsweredWithTheReadOnlyFlagOnlyIfItHasOne(int flagBytes) throws Exception {
    RawClient.Granted granted;
    try (RawClient first = new RawClient(port)) {
      granted = first.hello(0, 40_000, 0, null).granted();
    }
    long unknown = 4711;
    for (long session : new long[] {0, granted.session(), unknown}) {
      byte[] hello = jute(new ConnectRequest(0, 0, 40_000, session, granted.password(), false));
      try (RawClient client = new RawClient(port)) {
        client.send(frame(Arrays.copyOf(hello, hello.length - 1 + flagBytes)));
        ByteBuffer answer = client.nextFrame();
        assertThat(answer.remaining()).isEqualTo(36 + flagBytes);
        assertThat(answer.getLong(8) == 0).isEqualTo(session == unknown);
      }
    }
  }

  @Test
  void aSessionBelongsToItsNewestConnectionThatKnowsThePassword() throws Exception {
    try (RawClient first = new RawClient(port);
        RawClient guessing = new RawClient(port);
        RawClient second = new RawClient(port)) {
      RawClient.Granted granted = first.hello(0, 40_000, 0, null).granted();
      assertThat(guessing.hello(0, 40_000, granted.session(), new byte[16]).granted().session())
          .isZero();
      assertThat(first.ping().next().error()).isZero();
      second.hello(0, 40_000, granted.session(), granted.password());
      assertThat(second.granted().session()).isEqualTo(granted.session());
      assertThat(first.framesUntilClosed()).isZero();
    }
  }

  @Test
  void aClientThatHasSeenALaterZxidIsTurnedAway() throws Exception {
    try (RawClient client = new RawClient(port)) {
      assertThat(client.hello(1L << 40, 40_000, 0, null).framesUntilClosed()).isZero();
    }
  }

  @Test
  void aFailedAuthenticationIsAnsweredAndEndsTheConnection() throws Exception {
    try (RawClient client = RawClient.connected(port)) {
      AuthPacket auth = new AuthPacket(0, "super", "x".getBytes(UTF_8));
      assertThat(client.ask(OpCode.auth, auth).error()).isEqualTo(-115);
      assertThat(client.framesUntilClosed()).isZero();
    }
  }

  @Test
  void tenThousandWatchesAreSetAgainAndMoreThanTheirRoomAreRefused() throws Exception {
    List<String> paths = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      paths.add("/awaited" + i);
    }
    try (RawClient client = RawClient.connected(port)) {
      assertThat(client.ask(OpCode.setWatches, new SetWatches(0, null, paths, null)).error())
          .isZero();
      healthy.create("/awaited9999", null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      assertThat(client.ping().next().xid()).isEqualTo(Reply.NOTIFICATION);
      assertThat(client.next().xid()).isEqualTo(-2);
      ExistsRequest greedy = new ExistsRequest("/" + "x".repeat(900_000), true);
      assertThat(client.ask(OpCode.exists, greedy).error()).isEqualTo(-125);
    }
  }

  @Test
  void aWatcherThatFallsFarBehindLosesItsConnection() throws Exception {
    String path = "/" + "w".repeat(500_000);
    healthy.create(path, null, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    try (RawClient slow = RawClient.connected(port)) {
      assertThat(slow.ask(OpCode.addWatch, new AddWatchRequest(path, 0)).error()).isZero();
      for (int i = 0; i < 80; i++) {
        healthy.setData(path, null, -1);
      }
      assertThat(slow.framesUntilClosed()).isLessThan(80);
    }
  }

  @Test
  void aStrangerWhoOnlyPingsLosesItsConnection(@TempDir Path elsewhere) throws Exception {
    try (TestEnsemble guarded =
            new TestEnsemble(elsewhere, 1, "auth.required = on, stall-timeout = 1 s");
        RawClient stranger = new RawClient(guarded.port(0))) {
      assertThatThrownBy(
              () -> {
                stranger.hello(0, 40_000, 0, null).granted();
                while (true) {
                  stranger.ping().next();
                }
              })
          .isInstanceOfAny(java.io.EOFException.class, java.net.SocketException.class);
    }
  }

  @Test
  void aPortBeyondLoopbackDemandsAuthentication() {
    assertThatThrownBy(() -> ZooKeeperPort.bind(ensemble.member(0), "0.0.0.0", 0))
        .hasMessageContaining("troupe.zookeeper.auth.required");
  }
}
