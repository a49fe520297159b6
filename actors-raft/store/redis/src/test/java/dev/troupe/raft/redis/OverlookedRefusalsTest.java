package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.CallFailure;
import dev.troupe.raft.kv.migration.Revision;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a client which goes on after an error does no harm. */
class OverlookedRefusalsTest {
  private static final String FLUSH_ELSEWHERE =
      "redis.pcall('select',16)return(redis.call('flushdb'))";

  private static Redis redis;

  @BeforeAll
  static void start() {
    redis = Redis.start();
  }

  @AfterAll
  static void stop() {
    redis.close();
  }

  /** The commands go inline, without waiting, and each reply begins with its word. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '"',
      value = {
        "SELECT 16; FLUSHDB; FLUSHALL; GET k; KEYS *; SCAN 0; DBSIZE"
            + " > -ERR -NODB -NODB -NODB -NODB -NODB -NODB",
        "SELECT cache; DEL k; EVAL return(1) 0; TROUPE.SESSION s > -ERR -NODB -NODB -NODB",
        "SELECT; DEL k > -ERR -NODB",
        "SELECT 16; PING; INFO server; CLIENT SETNAME a; DEL k > -ERR +PONG # +OK -NODB",
        "SELECT 16; SELECT 0; GET k > -ERR +OK kept",
        "SELECT 16; RESET; GET k > -ERR +RESET kept",
        "SELECT 16; MULTI; DEL k; EXEC > -ERR +OK -NODB -EXECABORT",
        "MULTI; DEL k; SELECT 16; EXEC; DEL k > +OK +QUEUED -ERR -EXECABORT -NODB",
        "SELECT 16; MULTI; SELECT 0; DISCARD; DEL k > -ERR +OK +QUEUED +OK -NODB",
        "SELECT 16; WATCH k; SELECT 0; MULTI; DEL k; EXEC > -ERR -NODB +OK +OK +QUEUED -EXECABORT",
        "EVAL " + FLUSH_ELSEWHERE + " 0; GET k > -NODB kept",
        "EVAL redis.pcall('select',16)redis.call('select',0)return(redis.call('get','k')) 0 > kept",
        "MOVE k 16; COPY k c DB 16; SWAPDB 0 1; EXISTS c > -ERR -ERR -UNSUPPORTED :0",
        "PFADD q a; EVAL redis.call('pfadd','q','a') 0; NONE > -UNSUPPORTED -UNSUPPORTED -ERR",
        "CLIENT REPLY OFF; SET n 1; NONE; INCR n; CLIENT REPLY ON; GET n > +OK 2",
        "CLIENT REPLY SKIP; SET n 5; INCR n; CLIENT REPLY SOME > :6 -ERR",
        "CLIENT REPLY OFF; CLIENT REPLY SKIP; PING; PING; RESET; PING > +RESET +PONG",
      })
  void database0KeepsItsKeysAndRepliesStayInStep(String commands, String replies) {
    try (RawClient owner = redis.connect();
        RawClient client = redis.connect()) {
      owner.ask("SET k kept");
      for (String command : commands.split("; ", -1)) {
        client.send(
            command.contains("'") ? RawClient.encode(command.split(" ")) : command + "\r\n");
      }

      for (String start : replies.split(" ", -1)) {
        assertThat(client.reply()).startsWith(start);
      }
      assertThat(client.ask("ECHO end")).isEqualTo("end");
      assertThat(owner.ask("GET k")).isEqualTo("kept");
    }
  }

  @Test
  void aSelectBeforeTheLoginCounts() {
    try (Redis guarded = Redis.start("troupe.redis.password = secret");
        RawClient client = guarded.connect()) {
      client.commands("SELECT 0", "AUTH secret", "GET k", "RESET", "SELECT 1", "AUTH secret");
      assertThat(client.replies(6)).element(2).isEqualTo("nil");
      assertThat(client.ask("GET k")).startsWith("-NODB");
    }
  }

  @Test
  void aFailureThatNoReplyWouldShowEndsTheConnection() {
    try (Redis failing = Redis.start();
        RawClient client = failing.connect()) {
      failing.group.fail(call -> CallFailure.NO_LEADER);
      client.commands("CLIENT REPLY OFF", "SET k v", "CLIENT REPLY ON");
      assertThat(client.replyOrEnd()).isEqualTo("closed");
    }
  }

  @Test
  void aScriptWithoutStrictErrorsIsReplayedAsItRan() {
    try (Redis earlier = Redis.start();
        RawClient client = earlier.connect()) {
      earlier.group.without(Revision.STRICT_ERRORS, Revision.COLLECTIONS, Revision.ATTEMPTS);
      assertThat(client.ask("EVAL " + FLUSH_ELSEWHERE + " 0")).isEqualTo("+OK");
    }
  }
}
