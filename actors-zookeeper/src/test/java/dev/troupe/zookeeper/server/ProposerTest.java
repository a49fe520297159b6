package dev.troupe.zookeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.Call;
import dev.troupe.raft.GroupClient;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ProposerTest {
  private static final long USUAL = Duration.ofSeconds(5).toNanos();
  private static final Duration SESSION = Duration.ofSeconds(30);

  private static List<Call> callsOfAWrite(int bytes) {
    List<Call> submitted = new ArrayList<>();
    GroupClient group =
        new GroupClient() {
          @Override
          public String group() {
            return ZooKeeperMember.GROUP;
          }

          @Override
          public void submit(List<? extends Call> calls) {
            submitted.addAll(calls);
          }
        };
    ZooKeeperSettings settings = ZooKeeperSettings.of(ConfigFactory.load());
    ServerSetup setup =
        new ServerSetup(
            "n1",
            settings,
            group,
            new Feed(),
            NodeClock.system(),
            new Random(1),
            1_000,
            () -> false);
    Connection connection = new Connection(1, null, null, 0, 0, null);
    connection.credentials = Credentials.of(List.of(), settings);
    connection.timeoutMillis = (int) SESSION.toMillis();
    Proposer proposer = new Proposer(setup, command -> {});
    proposer.write(connection, new Request.SetData("/a", new byte[bytes], -1));
    proposer.submit();
    return submitted;
  }

  @Test
  void aWriteInPiecesMayTakeAsLongAsItsSessionsTimeout() {
    assertThat(callsOfAWrite(100)).map(call -> call.timeLeft(USUAL)).containsExactly(USUAL);
    assertThat(callsOfAWrite(2_500))
        .map(call -> call.timeLeft(USUAL))
        .hasSize(3)
        .containsOnly(SESSION.toNanos());
  }
}
