package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import dev.troupe.net.users.Users;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The cluster's users at the Redis port. */
@Timeout(120)
class UsersTest {
  private static final User WRITER = User.of("ann", "a", Right.parse("store", true));
  private static final User READER = User.of("bob", "b", Right.parse("store", false));
  private static final User OF_FILES = User.of("eve", "e", Right.parse("gfs", true));

  private static String eval(RawClient client, String script) {
    return client.send(RawClient.encode("EVAL", script, "1", "k")).reply();
  }

  @Test
  void aReaderChangesNothing() {
    try (Redis redis = Redis.start("troupe.redis.password = own");
        RawClient client = redis.connect()) {
      redis.users.update(List.of(READER));
      assertThat(client.commands("AUTH own", "SET k v", "AUTH bob b").replies(3))
          .containsOnly("+OK");
      String value = client.ask("GET k");

      for (CommandSpec spec : CommandTable.all()) {
        if (spec.hasFlag("write")) {
          String arguments = " 1".repeat(Math.abs(spec.arity()) - 1);
          assertThat(client.ask(spec.name() + arguments)).as(spec.name()).startsWith("-");
        }
      }
      assertThat(
              client
                  .commands("DEL k", "SCRIPT FLUSH", "TROUPE.SESSION s", "CONFIG RESETSTAT")
                  .replies(4))
          .allMatch(it -> it.startsWith("-NOPERM"));
      assertThat(client.commands("MULTI", "DEL k", "EXEC").replies(3).get(2))
          .startsWith("-EXECABORT");
      assertThat(eval(client, "return redis.call('del', KEYS[1])")).contains("read-only");
      assertThat(eval(client, "#!lua\nreturn redis.call('del', KEYS[1])")).contains("write flag");
      assertThat(eval(client, "return redis.call('get', KEYS[1])")).isEqualTo(value).contains("v");
      assertThat(client.ask("DBSIZE")).isEqualTo(":1");
    }
  }

  @Test
  void aFailedLoginDelaysItsAnswerAndTheNextAttempt() {
    try (Redis redis = Redis.start()) {
      redis.users.update(List.of(WRITER, OF_FILES));
      try (RawClient client = redis.connect()) {
        long start = System.nanoTime();
        assertThat(
                client
                    .commands("GET k", "AUTH ann e", "AUTH eve e", "AUTH a", "RESET", "GET k")
                    .replies(6))
            .map(reply -> reply.split(" ", 2)[0])
            .containsExactly("-NOAUTH", "-WRONGPASS", "-WRONGPASS", "+OK", "+RESET", "-NOAUTH");
        assertThat(Duration.ofNanos(System.nanoTime() - start))
            .isGreaterThanOrEqualTo(Duration.ofMillis(300));
      }
    }
  }

  @Test
  void aConnectionThatLosesARightIsClosed() {
    try (Redis redis = Redis.start();
        RawClient anonymous = redis.connect()) {
      assertThat(anonymous.ask("PING")).isEqualTo("+PONG");
      redis.users.update(List.of(WRITER, READER));
      assertThat(anonymous.isClosed()).isTrue();

      try (RawClient ann = redis.connect();
          RawClient bob = redis.connect()) {
        assertThat(ann.commands("AUTH ann a", "MULTI", "SET k v").replies(3)).endsWith("+QUEUED");
        assertThat(bob.ask("AUTH bob b")).isEqualTo("+OK");
        redis.users.update(
            List.of(
                User.of("ann", "a", Right.parse("store", false)),
                User.of("bob", "b", Right.parse("store", true))));

        assertThat(ann.isClosed()).isTrue();
        assertThat(bob.ask("SETNX k w")).isEqualTo(":1");
      }
    }
  }

  @Test
  void aClientWaitsUntilTheUsersAreKnown() {
    try (Redis redis = Redis.start()) {
      redis.users.update(List.of(), false);
      try (RawClient early = new RawClient(redis.openSlotsPort()).commands("PING");
          RawClient atOpenPort = redis.connect()) {
        assertThat(atOpenPort.isClosed()).isTrue();
        redis.users.update(List.of());
        assertThat(early.reply()).isEqualTo("+PONG");
      }
    }
  }

  @Test
  void aConnectionBeyondItsUsersShareIsToldSoAndClosed() {
    try (Redis redis = Redis.start("troupe.redis.max-connections = 4")) {
      redis.users.update(List.of(WRITER));
      try (RawClient first = redis.connect();
          RawClient second = redis.connect();
          RawClient third = redis.connect()) {
        assertThat(List.of(first.ask("AUTH a"), second.ask("AUTH a"))).containsOnly("+OK");
        assertThat(third.ask("HELLO 3 AUTH ann a"))
            .startsWith("-ERR max number of clients reached: the share of ann is 2 of the 4");
        assertThat(third.isClosed()).isTrue();
      }
    }
  }

  @Test
  void whatAUserKeepsLeavesMemoryToOthers() {
    Users users = new Users();
    users.update(List.of(WRITER, READER));
    Budget budget = new Budget(1_000_000);
    Budget.Kept ofAnn = keptBy(budget, users, "a");
    assertThat(ofAnn.refusal(890_000)).isEmpty();
    ofAnn.add(890_000);
    assertThat(keptBy(budget, users, "a").refusal(40_000).orElseThrow())
        .startsWith("BUSY the share of ann is 900000");
    assertThat(keptBy(budget, users, "b").refusal(40_000)).isEmpty();
    ofAnn.add(-890_000);
    assertThat(keptBy(budget, users, "a").refusal(800_000)).isEmpty();
  }

  private static Budget.Kept keptBy(Budget budget, Users users, String secret) {
    ClientLogin login = new ClientLogin(users, "store", Optional.empty(), new EmbeddedChannel());
    assertThat(login.byToken(secret)).isTrue();
    return budget.keptBy(login);
  }
}
