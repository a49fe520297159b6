package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.migration.Revision;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Scripts as a client sees them. */
class ScriptCommandsTest {

  private static final String UNLOCK =
      "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

  private final Redis redis = Redis.start();
  private final RawClient client = redis.connect();

  @AfterEach
  void stop() {
    client.close();
    redis.close();
  }

  private String ask(String... words) {
    return client.send(RawClient.encode(words)).reply();
  }

  @Test
  void aLockIsGivenBackByItsOwnerAlone() {
    String sha = ask("SCRIPT", "LOAD", UNLOCK);
    client.ask("SET lock me");
    assertThat(ask("EVALSHA", sha, "1", "lock", "you")).isEqualTo(":0");
    assertThat(ask("EVALSHA_RO", sha, "1", "lock", "me")).contains("not allowed from read-only");
    assertThat(ask("EVALSHA", sha, "1", "lock", "me")).isEqualTo(":1");
    assertThat(ask("SCRIPT", "EXISTS", sha, "other")).isEqualTo("[:1, :0]");
    client.ask("SCRIPT FLUSH");
    assertThat(ask("EVALSHA", sha, "0")).startsWith("-NOSCRIPT");
  }

  @Test
  void aScriptRunsInATransactionAndOnceInASession() {
    String eval = "EVAL return(redis.call('incr','n')) 0";
    assertThat(
            client
                .commands("MULTI", eval, "PING", "EVAL return{{double=1.5},false} 0", "EXEC")
                .replies(5))
        .endsWith("[:1, +PONG, [1.5, nil]]");
    client.ask("TROUPE.SESSION s");
    assertThat(client.commands("TROUPE.DO 1 " + eval, "TROUPE.DO 1 " + eval, "GET n").replies(3))
        .containsExactly(":2", ":2", "2");
  }

  @Test
  void aScriptStillScansFromANegativeCursorAsThoseInOldLogsDid() {
    client.ask("SET key value");
    assertThat(ask("EVAL", "return redis.call('scan', -1)", "0")).isEqualTo("[0, [key]]");
  }

  @Test
  void shortCommandsCannotTakeAllMemoryOrTimeWithoutAttempts() {
    redis.group.without(Revision.ATTEMPTS);
    assertThat(ask("EVAL", "for i=1,99 do redis.call('setrange',i,1000000,'x') end", "0"))
        .contains("may add at most");
    ask("SETRANGE", "1", "1000000", "x");
    assertThat(ask("EVAL", "for i=1,999 do redis.call('append',1,'x') end", "0"))
        .contains("limit of work");
    assertThat(ask("EVAL", "return redis.call('eval','return 1',0)", "0")).contains("not allowed");
  }

  @Test
  void aTransactionCannotCompileWithoutLimitWithoutAttempts() {
    redis.group.without(Revision.ATTEMPTS);
    String costly = "return a" + " or a".repeat(2000);
    client.ask("MULTI");
    IntStream.range(0, 20).forEach(i -> ask("SCRIPT", "LOAD", costly + " ".repeat(i)));
    assertThat(client.ask("EXEC"))
        .doesNotStartWith("[-")
        .endsWith("exceeded the limit of 5000000 steps]");
  }

  @Test
  void aFullStoreStillGivesLocksBack() {
    try (Redis small = Redis.start("troupe.kv.max-bytes = 1");
        RawClient full = small.connect()) {
      full.ask("SET lock me");
      assertThat(full.ask("EVAL redis.call('set','a',1) 0")).startsWith("-OOM");
      assertThat(full.send(RawClient.encode("EVAL", UNLOCK, "1", "lock", "me")).reply())
          .isEqualTo(":1");
    }
  }
}
