package dev.troupe.app.node.services;

import static dev.troupe.app.node.services.ZooKeeperUser.command;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.testing.Await;
import dev.troupe.zookeeper.backup.Backup;
import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Stat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node that plays ZooKeeper alone, with the default settings. */
@Tag("slow")
@Tag("zookeeper")
@Tag("cluster")
class ZooKeeperRoutesTest {
  @TempDir static Path folder;
  private static final ZooKeeperUser user = new ZooKeeperUser();
  private static NodesInThisJvm nodes;
  private static Place node;
  private static ZooKeeper client;

  @BeforeAll
  static void start() throws Exception {
    NodesInThisJvm.configure(folder, "troupe.node.roles = [zookeeper]");
    nodes = new NodesInThisJvm(folder, 1, AllServices::start);
    node = nodes.places().get(0);
    client = user.connect(node);
  }

  @AfterAll
  static void stop() throws Exception {
    user.closeClients();
    nodes.stop();
  }

  private static JsonNode json(HttpRequest.Builder request, int status) throws Exception {
    HttpResponse<byte[]> response = user.send(request);
    JsonNode body = Json.MAPPER.readTree(response.body());
    assertThat(response.statusCode()).as(body.toString()).isEqualTo(status);
    return body;
  }

  private static HttpRequest.Builder restore(byte[] backup) {
    return command(node, "/restore").POST(HttpRequest.BodyPublishers.ofByteArray(backup));
  }

  @Test
  void everyListedCommandAnswers() throws Exception {
    JsonNode names = json(command(node, ""), 200).path("commands");
    assertThat(names).hasSize(20);
    for (JsonNode name : names) {
      if (!name.asText().matches("snapshot|restore")) {
        JsonNode answer = json(command(node, "/" + name.asText()), 200);
        assertThat(answer.path("command")).isEqualTo(name);
        assertThat(answer.path("error").isNull()).isTrue();
      }
    }
    assertThat(json(command(node, "/srvr"), 200).at("/server_stats/server_state").asText())
        .isEqualTo("leader");
    assertThat(json(command(node, "/nothing"), 404).path("error").asText()).contains("nothing");
    json(command(node, "/restore"), 405);
    json(command(node, "/ruok").POST(HttpRequest.BodyPublishers.ofString("x")), 405);
  }

  @Test
  void sessionsStatusAndSyncsAreShown() throws Exception {
    client.create("/mine", null, OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    JsonNode session = json(command(node, "/sessions"), 200).at("/sessions/0");
    assertThat(session.fieldNames())
        .toIterable()
        .containsExactly(
            "id", "timeoutMillis", "member", "client", "expiresInMillis", "ephemerals");
    assertThat(session.path("id").asText())
        .isEqualTo("0x" + Long.toHexString(client.getSessionId()));
    assertThat(session.path("ephemerals").asInt()).isEqualTo(1);
    JsonNode monitor = json(command(node, "/monitor"), 200);
    assertThat(monitor.path("cnt_fsynctime").asLong()).isPositive();
    assertThat(monitor.path("avg_fsynctime").asDouble()).isPositive();
    Await.until(() -> ZooKeeperUser.status(node, "/services/zookeeper/connections").asInt() == 1);
    assertThat(ZooKeeperUser.status(node, "/groups")).isEmpty();
  }

  @Test
  void webPagesAreRefused() throws Exception {
    json(command(node, "/snapshot").header("Sec-Fetch-Site", "cross-site"), 403);
    json(restore(new byte[1]).header("Origin", "http://localhost"), 403);
    json(command(node, "/ruok").header("Sec-Fetch-Site", "none"), 200);
  }

  /** Far more than the port takes at its other routes, and than a socket holds. */
  @Test
  void aLargeTreeComesBackWholeOrNotAtAll() throws Exception {
    int znodes = Integer.getInteger("zookeeper.test.megabytes", 12);
    byte[] made = backup("/large", znodes);
    assertThat(json(restore(made), 200))
        .hasToString("{\"command\":\"restore\",\"error\":null,\"znodes\":" + (znodes + 1) + "}");
    leaveInTheMiddleOfASnapshot();
    byte[] taken = user.send(command(node, "/snapshot")).body();
    assertThat(json(restore(taken), 400).path("error").asText()).contains("exists already");
    ZKUtil.deleteRecursive(client, "/large");
    assertThat(json(restore(Arrays.copyOf(taken, 1 << 20)), 400).path("error").asText())
        .startsWith("nothing was restored");
    assertThat(client.exists("/large", false)).isNull();
    assertThat(json(restore(taken), 200).path("znodes").asInt()).isEqualTo(znodes + 1);
    assertThat(client.getData("/large/3", false, null)).hasSize(1_000_000).startsWith(3, 3);
  }

  private static void leaveInTheMiddleOfASnapshot() throws Exception {
    try (Socket socket = request("GET /commands/snapshot HTTP/1.1\r\n")) {
      assertThat(socket.getInputStream().readNBytes(12))
          .asString(US_ASCII)
          .isEqualTo("HTTP/1.1 200");
    }
    Await.until(() -> emptyRestore() == 400);
  }

  @Test
  void transfersTakeTurnsAndAClientThatLeavesFreesItsTurn() throws Exception {
    Await.until(ZooKeeperRoutesTest::halfARestoreHasTheTurn);
    Await.until(() -> emptyRestore() == 400);
  }

  /** False if the second request has overtaken the first. */
  private static boolean halfARestoreHasTheTurn() {
    try (Socket half = request("POST /commands/restore HTTP/1.1\r\nContent-Length: 99\r\n")) {
      half.getOutputStream().write(1);
      json(command(node, "/ruok"), 200);
      return emptyRestore() == 429;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static int emptyRestore() {
    try {
      return user.send(restore(new byte[0])).statusCode();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static Socket request(String head) throws IOException {
    Socket socket = new Socket("127.0.0.1", node.http());
    socket.setSoTimeout((int) ZooKeeperUser.LIMIT.toMillis());
    socket.getOutputStream().write((head + "Host: localhost\r\n\r\n").getBytes(US_ASCII));
    return socket;
  }

  private static byte[] backup(String top, int children) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Backup backup = new Backup(bytes);
    Stat stat = new Stat(1, 1, 1, 1, 0, 0, 0, 0, 0, 0, 1);
    backup.add(top, new byte[0], Acl.OPEN, stat);
    for (int i = 0; i < children; i++) {
      byte[] data = new byte[1_000_000];
      Arrays.fill(data, (byte) i);
      backup.add(top + "/" + i, data, Acl.OPEN, stat);
    }
    backup.finish();
    return bytes.toByteArray();
  }
}
