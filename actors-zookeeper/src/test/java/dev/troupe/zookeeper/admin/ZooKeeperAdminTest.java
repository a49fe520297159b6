package dev.troupe.zookeeper.admin;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Users;
import dev.troupe.testing.Await;
import dev.troupe.zookeeper.TestEnsemble;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.port.ZooKeeperPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Two members, asked by ZooKeeper's own tool, which closes its half behind the word. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ZooKeeperAdminTest {
  private static final String NOT_SERVING = Survey.NOT_SERVING + "\n";

  @TempDir static Path folder;
  private static TestEnsemble ensemble;
  private static final List<ZooKeeperAdmin> admins = new ArrayList<>();
  private static final List<ZooKeeperPort> ports = new ArrayList<>();
  private static ZooKeeper client;
  private static String session;

  @BeforeAll
  static void start() throws Exception {
    ensemble = new TestEnsemble(folder, 2, "");
    for (int i = 0; i < 2; i++) {
      open(ensemble.system(i), ensemble.member(i));
    }
    client = ensemble.client("127.0.0.1:" + ports.get(0).port(), 40_000);
    session = "0x" + Long.toHexString(client.getSessionId());
    client.create("/secret", new byte[7], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    client.exists("/secret", true);
  }

  private static void open(ActorSystem<?> system, ZooKeeperMember member) throws IOException {
    ZooKeeperAdmin admin = new ZooKeeperAdmin(system, member, Map::of);
    ZooKeeperPort port = admin.bind("127.0.0.1", 0, connection -> {});
    admins.add(admin);
    ports.add(port);
  }

  @AfterAll
  static void stop() {
    ports.forEach(ZooKeeperPort::close);
    ensemble.close();
  }

  private static String ask(int member, String word) throws Exception {
    int limit = (int) TestEnsemble.LIMIT.toMillis();
    return FourLetterWordMain.send4LetterWord(
        "127.0.0.1", ports.get(member).port(), word, false, limit);
  }

  /** A busy machine may have an election at any time. */
  private static String served(int member, String word) throws Exception {
    List<String> last = new ArrayList<>();
    Await.until(
        () -> last.add(ask(member, word)) && !last.get(last.size() - 1).equals(NOT_SERVING));
    return last.get(last.size() - 1);
  }

  private static Map<String, String> pairs(String text, String between) {
    return text.lines().map(line -> line.split(between)).collect(toMap(it -> it[0], it -> it[1]));
  }

  private static Map<String, Object> run(AdminCommand command) {
    return admins.get(0).run(command).toCompletableFuture().join();
  }

  @Test
  @Order(1)
  void theWordsHaveTheShapesThatToolsParse() throws Exception {
    assertThat(ask(0, "ruok")).isEqualTo("imok\n");
    Await.until(() -> ask(0, "isro").equals("rw\n"));
    String stats =
        """
        Latency min/avg/max: \\d+/\\d+\\.\\d+/\\d+
        Received: [1-9]\\d*
        Sent: [1-9]\\d*
        Connections: 1
        Outstanding: \\d+
        Zxid: 0x\\p{XDigit}+
        Mode: (leader|follower)
        Node count: \\d+
        """;
    String version = "Zookeeper version: 3\\.9\\.5-troupe\n";
    String peer = " /127\\.0\\.0\\.1:\\d+\\[1]\\(queued=\\d+,recved=\\d+,sent=\\d+";
    assertThat(served(0, "srvr")).matches(version + stats);
    assertThat(served(0, "stat")).matches(version + "Clients:\n" + peer + "\\)\n\n" + stats);
    assertThat(ask(0, "cons")).matches(peer + ",sid=" + session + ",est=\\d+,to=40000,.*\\)\n\n");
    assertThat(pairs(served(0, "mntr"), "\t"))
        .containsEntry("zk_ephemerals_count", "1")
        .containsEntry("zk_watch_count", "1")
        .allSatisfy((key, value) -> assertThat(key + " " + value).matches("zk_\\w+ [\\w.-]+"));
    ZooKeeperAdmin more =
        new ZooKeeperAdmin(ensemble.system(0), ensemble.member(0), () -> Map.of("tiny", 2e-4));
    CompletionStage<String> text = more.answer("mntr", true);
    assertThat(text.toCompletableFuture().join()).containsAnyOf("zk_tiny\t0.0002\n", NOT_SERVING);
    assertThat(pairs(ask(1, "conf"), "="))
        .containsEntry("clientPort", "" + ports.get(1).port())
        .containsEntry("maxSessionTimeout", "40000")
        .containsEntry("serverId", "2");
    assertThat(ask(0, "envi")).startsWith("Environment:\nzookeeper.version=3.9.5-troupe\n");
    assertThat(ask(0, "dirs")).matches("datadir_size: \\d+\nlogdir_size: [1-9]\\d*\n");
    assertThat(ask(0, "wchs")).isEqualTo("1 connections watching 1 paths\nTotal watches:1\n");
    assertThat(ask(0, "wchc")).isEqualTo(session + "\n\t/secret\n\n");
    assertThat(ask(0, "wchp")).isEqualTo("/secret\n\t" + session + "\n\n");
    assertThat(served(0, "dump"))
        .contains("Session Sets (1)/(1):", "Ephemerals (1):\n" + session + ":\n\t/secret\n");
    assertThat(ask(0, "what")).startsWith("what is none of the words ruok ");
  }

  @Test
  @Order(1)
  void oneMemberLeadsAndCountsItsFollower() throws Exception {
    Await.until(
        () -> {
          String both = ask(0, "mntr") + ask(1, "mntr");
          return Map.of("server_state", "leader", "synced_followers", "1").entrySet().stream()
                  .allMatch(it -> both.contains("zk_" + it.getKey() + "\t" + it.getValue()))
              && both.contains("zk_server_state\tfollower");
        });
  }

  /** The address is only handed over; nothing is sent to it. */
  @Test
  @Order(2)
  void otherMachinesLearnNoPathSessionOrAddressAndResetNothing() throws Exception {
    long before = received();
    List<String> refused = new ArrayList<>();
    for (AdminCommand command : AdminCommand.values()) {
      for (String word : command.word().stream().toList()) {
        String text = admins.get(0).answer(word, false).toCompletableFuture().join();
        assertThat(text).as(word).doesNotContain("secret", session, "127.0.0.1", folder.toString());
        if (text.contains("not in the whitelist")) {
          refused.add(word);
        }
      }
    }
    assertThat(refused)
        .containsExactlyInAnyOrder("stat", "envi", "cons", "crst", "srst", "dump", "wchc", "wchp");
    assertThat(received()).isGreaterThanOrEqualTo(before);
  }

  private static long received() throws Exception {
    return Long.parseLong(pairs(served(0, "mntr"), "\t").get("zk_packets_received"));
  }

  @Test
  @Order(3)
  void countsAreReset() throws Exception {
    for (int i = 0; i < 100; i++) {
      client.exists("/", false);
    }
    assertThat(ask(0, "srst")).isEqualTo("Server stats reset.\n");
    assertThat(received()).isLessThan(100);
    assertThat(ask(0, "cons")).containsPattern("recved=1\\d\\d,");
    assertThat(ask(0, "crst")).isEqualTo("Connection stats reset.\n");
    assertThat(ask(0, "cons")).containsPattern("recved=\\d\\d?,");
  }

  @Test
  @Order(3)
  void commandsHaveTheFieldsOfTheAdminServer() throws Exception {
    long id = client.getSessionId();
    assertThat(run(AdminCommand.WATCHES_BY_PATH))
        .containsEntry("command", "watches_by_path")
        .containsEntry("error", null)
        .containsEntry("path_to_session_ids", Map.of("/secret", List.of(id)));
    assertThat(run(AdminCommand.WATCH_SUMMARY)).containsEntry("num_total_watches", 1L);
    Await.until(() -> "127.0.0.1".equals(run(AdminCommand.LEADER).get("leader_ip")));
    for (AdminCommand command : AdminCommand.values()) {
      Await.until(() -> run(command).get("error") == null);
    }
  }

  @Test
  @Order(3)
  void duringARestoreItLivesButDoesNotServe() throws Exception {
    RestoreGate gate = Users.get(ensemble.system(1)).gate();
    served(1, "srvr");
    gate.close(Set.of(ZooKeeperMember.GROUP), "");
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(1).port())) {
      assertThat(ask(1, "ruok")).isEqualTo("imok\n");
      assertThat(ask(1, "isro")).isEqualTo("null\n");
      assertThat(ask(1, "mntr")).isEqualTo(NOT_SERVING);
      socket.getOutputStream().write(ByteBuffer.allocate(4 + 29).putInt(29).array());
      assertThat(socket.getInputStream().read()).as("a handshake's answer").isEqualTo(-1);
    } finally {
      gate.close(Set.of(), "");
    }
  }

  @Test
  @Order(4)
  void withoutALeaderItSaysThatItDoesNotServe() throws Exception {
    client.close();
    ensemble.stop(1);
    Await.until(() -> ask(0, "srvr").equals(NOT_SERVING));
    assertThat(ask(0, "mntr")).isEqualTo(NOT_SERVING);
    assertThat(ask(0, "isro")).isEqualTo("null\n");
    assertThat(ask(0, "ruok")).isEqualTo("imok\n");
    assertThat(run(AdminCommand.SESSIONS)).containsEntry("error", Survey.NOT_SERVING);
  }
}
