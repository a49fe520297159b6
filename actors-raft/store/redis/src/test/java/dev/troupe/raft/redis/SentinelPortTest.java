package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.redis.sentinel.Peers;
import dev.troupe.raft.redis.sentinel.SentinelSettings;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SentinelPortTest implements Peers {
  private volatile String leader = "n1";
  private final Redis redis = Redis.start("troupe.redis.password = secret");
  private final int port =
      redis.server.openSentinelPort(0, "shop", this).toCompletableFuture().join();
  private final RawClient sentinel = new RawClient(port);
  private final RawClient data = redis.connect();

  @Override
  public String self() {
    return "n1";
  }

  @Override
  public Set<String> voters() {
    return Set.of("n1", "n2");
  }

  @Override
  public Optional<String> leader() {
    return Optional.ofNullable(leader);
  }

  @Override
  public void ask(String name, boolean forClients, Consumer<Node> answer) {
    answer.accept(new Node(name, name + ".test", 7410, 17414));
  }

  @BeforeEach
  void logIn() {
    assertThat(sentinel.ask("SENTINEL MASTERS")).startsWith("-NOAUTH");
    sentinel.ask("AUTH secret");
    data.ask("AUTH secret");
  }

  @AfterEach
  void stop() {
    sentinel.close();
    data.close();
    redis.close();
  }

  @Test
  void discoveryNamesTheLeaderAndTheOtherSentinels() {
    assertThat(sentinel.ask("SENTINEL get-master-addr-by-name shop")).isEqualTo("[n1.test, 7410]");
    assertThat(sentinel.ask("SENTINEL MASTERS"))
        .startsWith("[[name, shop, ip, n1.test, port, 7410, runid, ")
        .contains("flags, master,", "num-other-sentinels, 1, quorum, 2");
    assertThat(sentinel.ask("SENTINEL SENTINELS shop"))
        .contains("n2.test, port, 17414")
        .doesNotContain("n1.test");
    assertThat(sentinel.ask("SENTINEL REPLICAS shop")).isEqualTo("[]");
    assertThat(sentinel.ask("SENTINEL MASTER other")).startsWith("-ERR No such master");
    assertThat(sentinel.ask("SENTINEL MASTER")).startsWith("-ERR wrong number");
    assertThat(sentinel.ask("SENTINEL HELP")).contains("CKQUORUM");
    assertThat(sentinel.ask("SENTINEL FAILOVER shop")).startsWith("-UNSUPPORTED");
  }

  @Test
  void eachPortTellsItsRoleAndNamesTheOther() {
    assertThat(sentinel.ask("ROLE")).isEqualTo("[sentinel, [shop]]");
    assertThat(sentinel.ask("INFO"))
        .contains("redis_mode:sentinel", "address=n1.test:7410")
        .doesNotContain("role:master");
    assertThat(sentinel.ask("SET k v")).endsWith("the Redis port is " + redis.server.port());
    assertThat(data.ask("ROLE")).isEqualTo("[master, :9, []]");
    assertThat(data.ask("SENTINEL MASTERS"))
        .startsWith("-ERR unknown command")
        .endsWith(" " + port);
  }

  @Test
  void subscribersHearOfANewLeaderAndNothingOfTheStoresChannels() {
    sentinel.commands("SENTINEL MYID", "PSUBSCRIBE *").replies(2);
    assertThat(data.ask("PUBLISH +switch-master other")).isEqualTo(":0");
    leader = "n2";
    assertThat(sentinel.reply())
        .isEqualTo("[pmessage, *, +switch-master, shop n1.test 7410 n2.test 7410]");
  }

  @Test
  @Tag("slow")
  void onlyTheSentinelPortClosesWithoutALeaderAndBothTakeClientsAfterwards() {
    leader = null;
    assertThat(sentinel.commands("SENTINEL MASTERS").replyOrEnd()).isEqualTo("closed");
    assertThat(data.ask("PING")).isEqualTo("+PONG");
    leader = "n2";
    for (int each : List.of(port, redis.server.port())) {
      Await.success(
          Duration.ofSeconds(20),
          () -> {
            try (RawClient later = new RawClient(each)) {
              return assertThat(later.ask("AUTH secret")).isEqualTo("+OK");
            }
          });
    }
  }

  @Test
  void settingsThatWouldSpoilAnEventAreRefused() {
    for (String bad : List.of("master-name = \"my master\"", "announce-host = \"db:7410\"")) {
      assertThatThrownBy(() -> SentinelSettings.of(Redis.config("troupe.redis.sentinel." + bad)))
          .hasMessageContaining(bad.substring(0, bad.indexOf(' ')));
    }
  }
}
