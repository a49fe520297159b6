package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.net.users.Right;
import dev.troupe.net.users.User;
import java.time.Duration;
import java.util.List;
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
}
