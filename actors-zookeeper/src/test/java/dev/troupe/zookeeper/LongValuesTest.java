package dev.troupe.zookeeper;

import static dev.troupe.zookeeper.RawClient.jute;
import static dev.troupe.zookeeper.RawClient.request;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.zookeeper.client.ClientSettings;
import dev.troupe.zookeeper.client.ZooKeeperClient;
import dev.troupe.zookeeper.client.ZooKeeperFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The highest limit of requests, with the default sizes of Raft's entries and frames. */
@Tag("slow")
@Timeout(180)
class LongValuesTest {
  private static final int MARSHALLING_ERROR = -5;

  private static TestEnsemble ensemble;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    ensemble =
        new TestEnsemble(
            folder,
            3,
            "max-request-bytes = 16 MiB, max-reply-bytes = 20 MiB, stall-timeout = 60 s",
            "troupe.raft.client.request-timeout = 60 s");
  }

  @AfterAll
  static void stop() {
    ensemble.close();
  }

  private static byte[] make(RawClient client, String path, int length) throws IOException {
    byte[] data = new byte[length];
    new Random(length).nextBytes(data);
    assertThat(client.ask(OpCode.create, new CreateRequest(path, data, OPEN_ACL_UNSAFE, 0)).error())
        .isZero();
    return data;
  }

  private static void assertHas(int member, String path, byte[] data) throws IOException {
    try (RawClient client = RawClient.connected(ensemble.port(member))) {
      client.ask(OpCode.sync, new SyncRequest(path));
      ByteBuffer body = client.ask(OpCode.getData, new GetDataRequest(path, false)).body();
      assertThat(body.getInt()).isEqualTo(data.length);
      assertThat(body.slice(body.position(), data.length).mismatch(ByteBuffer.wrap(data)))
          .isEqualTo(-1);
      assertThat(client.ping().next().xid()).isEqualTo(-2);
    }
  }

  @Test
  void theLongestValueReachesAllMembersAndALongerOneFailsAlone() throws Exception {
    try (RawClient client = RawClient.connected(ensemble.port(0))) {
      byte[] data = make(client, "/longest", (16 << 20) - 100);
      SetDataRequest beyond = new SetDataRequest("/longest", new byte[16 << 20], -1);
      assertThat(client.ask(OpCode.setData, beyond).error()).isEqualTo(MARSHALLING_ERROR);
      for (int member = 0; member < 3; member++) {
        assertHas(member, "/longest", data);
      }
      var twice = new MultiOperationRecord(Collections.nCopies(2, Op.getData("/longest")));
      assertThat(client.ask(OpCode.multiRead, twice).error()).isEqualTo(MARSHALLING_ERROR);
      assertThat(client.ask(OpCode.delete, new DeleteRequest("/longest", -1)).error()).isZero();
    }
  }

  @Test
  void aLongValueComesBackFromABackup(@TempDir Path elsewhere) throws Exception {
    ByteArrayOutputStream backup = new ByteArrayOutputStream();
    try (RawClient client = RawClient.connected(ensemble.port(1));
        TestEnsemble usual = new TestEnsemble(elsewhere, 1, "")) {
      byte[] data = make(client, "/saved", 2_500_000);
      ensemble.member(1).backup(backup);
      usual.member(0).restore(new ByteArrayInputStream(backup.toByteArray()));
      try (RawClient reader = RawClient.connected(usual.port(0))) {
        ByteBuffer body = reader.ask(OpCode.getData, new GetDataRequest("/saved", false)).body();
        assertThat(body.slice(body.position() + 4, data.length).mismatch(ByteBuffer.wrap(data)))
            .isEqualTo(-1);
      }
    }
  }

  @Test
  void theBodyOfARefusedRequestStaysData() throws Exception {
    byte[] delete = request(9, OpCode.delete, jute(new DeleteRequest("/kept", -1)));
    try (RawClient client = RawClient.connected(ensemble.port(0))) {
      byte[] data = make(client, "/kept", 1);
      client.send(request(1, OpCode.setData, Arrays.copyOf(delete, 17 << 20)));
      client.send(request(2, OpCode.setData, delete)).send(request(3, 999, delete));
      for (int xid = 1; xid <= 3; xid++) {
        RawClient.Answer answer = client.next();
        assertThat(answer.xid()).isEqualTo(xid);
        assertThat(answer.error()).isNegative();
      }
      assertHas(0, "/kept", data);
    }
  }

  @Test
  void aRaisedLimitAllowsNoMoreOperations() throws Exception {
    byte[] many = jute(new MultiOperationRecord(Collections.nCopies(75_000, Op.check("/", -1))));
    try (RawClient client = RawClient.connected(ensemble.port(2))) {
      assertThat(client.send(request(1, OpCode.multi, many)).next().error())
          .isEqualTo(MARSHALLING_ERROR);
    }
  }

  /** ZooKeeper's own client calls such a read a success, with null for the data. */
  @Test
  void aValueBeyondTheJvmsLimitIsRefusedAndNotEmpty() throws Exception {
    try (RawClient writer = RawClient.connected(ensemble.port(2))) {
      make(writer, "/model", 2_200_000);
    }
    ClientSettings settings =
        ClientSettings.of(ensemble.address(2)).withRequestLimit(TestEnsemble.LIMIT);
    try (ZooKeeperClient client = ZooKeeperClient.open(settings)) {
      assertThatThrownBy(() -> client.getData("/model").toCompletableFuture().join())
          .matches(thrown -> ZooKeeperFailure.is(thrown, Code.MARSHALLINGERROR));
    }
  }
}
