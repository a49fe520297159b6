package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.migration.Revision;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entries of revision 5 stop where release 0.5 stopped them, whose results these are. */
class Revision5Test {
  private final Redis redis = Redis.start("troupe.kv.max-reply-bytes = 1 MiB");
  private final RawClient client = redis.connect();

  @BeforeEach
  void useRevision5() {
    redis.group.without(Revision.ATTEMPTS);
  }

  @AfterEach
  void close() {
    client.close();
    redis.close();
  }

  private String runsInOneTransaction(String body) {
    client.commands("DEL n", "MULTI");
    for (int i = 0; i < 300; i++) {
      client.send(RawClient.encode("EVAL", "redis.call('incr', 'n') " + body, "0"));
    }
    client.commands("EXEC").replies(303);
    return client.ask("GET n");
  }

  @Test
  void eachLimitEndsTheSameScript() {
    client.commands("SETRANGE text 500000 x", "RPUSH list" + " a".repeat(30_000)).replies(2);
    assertThat(
            Stream.of(
                    "for i = 1, 3e4 do end",
                    "redis.call('get', 'text')",
                    "for i = 1, 10 do redis.call('keys', '*') end",
                    "redis.call('lpos', 'list', 'none')",
                    "redis.call('setrange', redis.call('get', 'n'), 2e5, 'x')",
                    "redis.call('publish', 'c', redis.call('getrange', 'text', 0, 5e4))")
                .map(this::runsInOneTransaction))
        .containsExactly("164", "132", "202", "200", "84", "83");
  }

  @Test
  void aRefusedCommandFailsAlone() {
    client.commands(
        "MULTI",
        "SETRANGE a 1048576 x",
        "EVAL redis.call('set','e',redis.pcall('sort').err) 0",
        "EXEC");
    assertThat(client.replies(4).get(3)).startsWith("[-ERR the value would be larger");
    assertThat(client.ask("GET e"))
        .isEqualTo("UNSUPPORTED unknown command 'sort': the store lacks this command of Redis");
  }
}
