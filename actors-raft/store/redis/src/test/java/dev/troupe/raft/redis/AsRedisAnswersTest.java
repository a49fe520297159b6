package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Details of replies that tools and client libraries depend on. */
class AsRedisAnswersTest {

  private final Redis redis = Redis.start();
  private final RawClient client = redis.connect();

  @AfterEach
  void stop() {
    client.close();
    redis.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "SET a 1 PX 500;RENAME a b;EXISTS a;PTTL b | +OK;+OK;:0;:500",
        "MSET a 1 b 2;RENAMENX a b;RENAME a a;GET a | +OK;:0;+OK;1",
        "RENAME a b | -ERR no such key",
        "MSET a 1 b 2;COPY a b;COPY a b REPLACE;APPEND a x;GET b | +OK;:0;:1;:2;1",
        "RANDOMKEY;SET a 1;RANDOMKEY;TOUCH a b | nil;+OK;a;:1",
        "INCRBYFLOAT a 10.5;INCRBYFLOAT a .1;INCRBYFLOAT a 5e3 | 10.5;10.6;5010.6",
        "INCRBYFLOAT a 1e999999 | -ERR value is not a valid float",
        "SETBIT a 1 1;GET a;GETBIT a 1;GETBIT a 99 | :0;@;:1;:0",
        "MSET a troupe b route;LCS a b;LCS a b LEN | +OK;roue;:4",
        "SET a 1;OBJECT ENCODING a;MEMORY USAGE a;MEMORY USAGE b | +OK;int;:98;nil",
        "SET a 1 PX 9223372036854775000;GET a | -ERR invalid expire time in 'set' command;nil",
        "SET a 1 PXAT 2000600;EXPIRETIME a;TIME | +OK;:2001;[1000, 0]",
        "INCRBY n 005 | -ERR value is not an integer or out of range",
        "CONFIG GET d?tabases data* | [databases, 16]",
        "COMMAND LIST FILTERBY PATTERN REN* | [rename, renamenx]",
        "COMMAND GETKEYS EVAL s 1 k v | [k]",
        "CLUSTER NODES | -ERR This instance has cluster support disabled",
        "SUBSCRIBE c;PING;UNSUBSCRIBE;PING | [subscribe, c, :1];[pong, ];[unsubscribe, c, :0];+PONG"
      })
  void answers(String commands, String replies) {
    String[] expected = replies.split(";");
    assertThat(client.commands(commands.split(";")).replies(expected.length))
        .containsExactly(expected);
  }

  @Test
  void execWithAnArgumentEndsTheTransaction() {
    assertThat(client.commands("MULTI", "SET a 1", "EXEC x").replies(3).get(2))
        .startsWith("-EXECABORT");
    assertThat(client.ask("GET a")).isEqualTo("nil");
  }

  @Test
  void negativeCountsArePassedOverAndQuotesOpenAnywhere() {
    assertThat(client.send("*-1\r\n\"ECHO\" a'b c'\r\n").reply()).isEqualTo("ab c");
  }

  @Test
  void aClientThatHasClosedItsSendingHalfGetsAllReplies() throws IOException {
    client.send("INCR n\r\n".repeat(3000) + "*2\r\n$4\r\nINCR").socket().shutdownOutput();
    assertThat(client.replies(3000)).endsWith(":3000");
    assertThat(client.replyOrEnd()).isEqualTo("closed");
  }

  @Test
  void infoCountsAndNamesNoFieldTwice() {
    client.commands("SET a x PX 5", "MGET a b c", "INCR a", "INCR").replies(4);
    redis.group.advance(5);
    List<String> lines = client.ask("INFO all").lines().filter(line -> line.contains(":")).toList();
    assertThat(lines)
        .contains(
            "keyspace_hits:1",
            "keyspace_misses:2",
            "expired_keys:1",
            "errorstat_ERR:count=2",
            "role:master")
        .anyMatch(line -> line.matches("cmdstat_incr:calls=1,.*rejected_calls=1,failed_calls=1"))
        .anyMatch(line -> line.matches("used_memory_rss:[1-9]\\d+"))
        .map(line -> line.substring(0, line.indexOf(':')))
        .doesNotHaveDuplicates();
  }

  @Test
  void clientListShowsAndFiltersAllClients() {
    try (RawClient other = redis.connect()) {
      String id = other.ask("CLIENT ID").substring(1);
      assertThat(client.ask("CLIENT LIST TYPE normal")).hasLineCount(2);
      assertThat(client.ask("CLIENT LIST ID " + id))
          .startsWith("id=" + id)
          .contains(" laddr=", " multi=-1 ")
          .hasLineCount(1);
      assertThat(client.ask("CLIENT LIST TYPE pubsub")).isEmpty();
    }
  }
}
