package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.kv.Databases;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One example of each kind of reply. The trial redis-differential compares all with Redis. */
class CollectionCommandsTest {
  private static final String WRONG =
      "-WRONGTYPE Operation against a key holding the wrong kind of value";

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
        "LPUSH l a b;RPUSH l c;LRANGE l 0 -1;RPOP l 2;LPOP l;EXISTS l;LPOP l 1 | :2;:3;[b, a, c];[c, a];b;:0;nil array",
        "RPUSH l a b a c;LPOS l a RANK -1;LREM l -1 a;LINSERT l AFTER b x;LTRIM l 1 -2;LRANGE l 0 9 | :4;:2;:1;:4;+OK;[b, x]",
        "RPUSH l a b;LMOVE l l LEFT RIGHT;RPOPLPUSH l m;LMPOP 2 n m LEFT | :2;a;a;[m, [a]]",
        "RPUSH l a;SET s v;LMOVE l s LEFT LEFT;LLEN l | :1;+OK;" + WRONG + ";:1",
        "HSET h z 1 a 2;HINCRBY h z 4;HINCRBYFLOAT h a .5;HGETALL h;HDEL h z a;TYPE h | :2;:5;2.5;[z, 5, a, 2.5];:2;+none",
        "SADD s 10 9 -1;SADD t 9 x;SMEMBERS s;SINTER s t;SDIFFSTORE d s t;SMOVE t s x | :3;:2;[-1, 9, 10];[9];:2;:1",
        "ZADD z 1 a 2 b 2 c;ZADD z GT CH 0 a 3 b;ZRANGE z +inf (1 BYSCORE REV WITHSCORES;ZRANK z b | :3;:1;[b, 3, c, 2];:2",
        "ZADD z 1 a;SADD s a b;ZUNION 2 z s WEIGHTS 2 .5 WITHSCORES;ZPOPMIN z | :1;:2;[b, 0.5, a, 2.5];[a, 1]",
        "ZADD a 5 m;ZADD b inf m 1 n;ZINTER 2 a b WEIGHTS 1 0 WITHSCORES | :1;:2;[m, 0]",
        "XADD x * f v;XADD x * f w;XREAD STREAMS x 1000000-0 | 1000000-0;1000000-1;[[x, [[1000000-1, [f, w]]]]]",
        "XADD x 5 f v;XTRIM x MAXLEN 0;TYPE x;XADD x 5-* f v | 5-0;:1;+stream;5-1",
        "XADD x 5-1 f v;XDEL x 5-1;XSETID x 1-1 | 5-1;:1;-ERR The ID specified in XSETID is smaller than current max_deleted_entry_id",
        "BITFIELD b OVERFLOW SAT INCRBY u8 #1 300 GET i8 8;STRLEN b | [:255, :-1];:2",
        "RPUSH l a;GET l;INCR l;SET l v GET;MGET l;SET l v;GET l | :1;"
            + WRONG
            + ";"
            + WRONG
            + ";"
            + WRONG
            + ";[nil];+OK;v",
        "RPUSH l a;PEXPIRE l 70;RPUSH l b;RENAME l m;PTTL m;SCAN 0 TYPE list;SCAN 0 TYPE string | :1;:1;:2;+OK;:70;[0, [m]];[0, []]",
        "MULTI;BLPOP l 0;RPUSH l a;BLPOP l 0;EXEC | +OK;+QUEUED;+QUEUED;+QUEUED;[nil array, :1, [l, a]]",
        "SET k 0;SELECT 1;GET k;SET k 1;KEYS *;FLUSHDB;SELECT 0;GET k | +OK;+OK;nil;+OK;[k];+OK;+OK;0",
        "SELECT 3;RPUSH l a;MOVE l 0;MOVE l 0;SELECT 0;COPY l m DB 3;SELECT 3;BLPOP m 1 | +OK;:1;:1;:0;+OK;:1;+OK;[m, a]",
        "MULTI;SELECT 2;SET k 2;DISCARD;MULTI;SET k 0;SELECT 1;EXEC;GET k | +OK;+QUEUED;+QUEUED;+OK;+OK;+QUEUED;+QUEUED;[+OK, +OK];nil",
        "SELECT 1;WATCH h;HSET h f v;MULTI;EXEC | +OK;+OK;:1;+OK;nil array",
        "SELECT 1;EVAL return(redis.call('incr',KEYS[1])..KEYS[1]) 1 k;GET k | +OK;1k;1",
        "COMMAND GETKEYS ZUNIONSTORE d 2 a b WEIGHTS 1 2;COMMAND GETKEYS XREAD STREAMS a b 0 0 | [d, a, b];[a, b]",
        "XGROUP CREATE x g $ MKSTREAM;XADD x 1 f v;XREADGROUP GROUP g c STREAMS x >;XPENDING x g;XACK x g 1 1;XPENDING x g | +OK;1-0;[[x, [[1-0, [f, v]]]]];[:1, 1-0, 1-0, [[c, 1]]];:1;[:0, nil, nil, nil array]",
        "SELECT 1;XADD x 1 f v;XGROUP CREATE x g 0;XCLAIM x g c 0 1 FORCE JUSTID;XCLAIM x g d 9000 1;XDEL x 1;XREADGROUP GROUP g c BLOCK 0 STREAMS x 0;XAUTOCLAIM x g d 0 0 | +OK;1-0;+OK;[1-0];[];:1;[[x, [[1-0, nil array]]]];[0-0, [], [1-0]]",
        "XADD x 1 f v;XGROUP CREATE x g 0;XINFO GROUPS x | 1-0;+OK;[[name, g, consumers, :0, pending, :0, last-delivered-id, 0-0, entries-read, nil, lag, :1]]",
        "COMMAND GETKEYS XREADGROUP NOACK GROUP streams streams STREAMS a >;COMMAND GETKEYS BITOP OR d a | [a];[d, a]",
        "SET a abc;SET b C;BITCOUNT a;BITCOUNT a 2 9 BIT;BITPOS a 1 1;BITOP OR d a b;GET d;BITOP NOT d none;EXISTS d | +OK;+OK;:10;:3;:9;:3;cbc;:0;:0",
        "SORT_RO l;PING | -ERR unknown command 'SORT_RO', with args beginning with: 'l' ;+PONG",
        "PFADD p a | -UNSUPPORTED unknown command 'PFADD': the store lacks this command of Redis"
      })
  void answers(String commands, String replies) {
    String[] expected = replies.split(";", -1);
    assertThat(client.commands(commands.split(";", -1)).replies(expected.length))
        .containsExactly(expected);
  }

  @Test
  void aKeyCannotPassForOneOfAnotherDatabase() {
    assertThat(
            client.ask(
                "SET " + new String(Databases.qualify(3, new byte[] {'k'}), ISO_8859_1) + " v"))
        .contains("mark databases");
  }

  @Test
  void aNumberedDeliveryHappensOnce() {
    client.commands("XADD x 1 f v", "XADD x 2 f v", "XGROUP CREATE x g 0").replies(3);
    client.ask("TROUPE.SESSION s");
    String read = "XREADGROUP GROUP g c COUNT 1 STREAMS x >";
    assertThat(List.of(client.ask("TROUPE.DO 1 " + read), client.ask("TROUPE.DO 1 " + read)))
        .containsOnly("[[x, [[1-0, [f, v]]]]]");
    assertThat(client.ask("TROUPE.DO 2 " + read.replace("COUNT", "BLOCK"))).endsWith("that blocks");
  }

  @Test
  void resp3HasPairsAndDoubles() {
    client.commands("HELLO 3", "ZADD z 1.5 a").replies(2);
    assertThat(client.commands("ZRANGE z 0 -1 WITHSCORES", "LPOP l 1").replies(2))
        .containsExactly("[[a, ,1.5]]", "nil3");
  }

  @Test
  void infoHasALineForEachDatabaseInUse() {
    client.commands("SET a 1", "SELECT 9", "SADD s m", "EXPIRE s 9").replies(4);
    assertThat(client.ask("INFO keyspace").lines())
        .containsExactly(
            "# Keyspace", "db0:keys=1,expires=0,avg_ttl=0", "db9:keys=1,expires=1,avg_ttl=0");
  }

  @Test
  void aFullStoreStillServesItsConsumerGroups() {
    try (Redis small = Redis.start("troupe.kv.max-bytes = 400");
        RawClient worker = small.connect()) {
      worker.commands("XGROUP CREATE x g 0 MKSTREAM", "XADD x 1 f v").replies(2);
      assertThat(
              worker
                  .commands("XGROUP CREATE x h 0", "XGROUP CREATECONSUMER x g c", "BITOP NOT a b")
                  .replies(3))
          .allMatch(reply -> reply.startsWith("-OOM"));
      assertThat(
              worker
                  .commands(
                      "XREADGROUP GROUP g c BLOCK 9 STREAMS x >",
                      "XCLAIM x g d 0 1 JUSTID",
                      "XACK x g 1",
                      "XGROUP DESTROY x g")
                  .replies(4))
          .containsExactly("[[x, [[1-0, [f, v]]]]]", "[1-0]", ":1", ":1");
    }
  }

  @Test
  void aConsumerGetsABacklogInPartsThatFitAReply() {
    try (Redis small = Redis.start("troupe.kv.max-reply-bytes = 2 MiB");
        RawClient worker = small.connect()) {
      worker.ask("XGROUP CREATE x g 0 MKSTREAM");
      IntStream.rangeClosed(1, 12)
          .forEach(id -> worker.ask("XADD x " + id + " f " + "v".repeat(400_000)));
      String read = "XREADGROUP GROUP g c ";
      assertThat(worker.commands("MULTI", read + "STREAMS x >", "EXEC").replies(3).get(2))
          .contains("TOOLARGE");
      assertThat(
              Stream.of("BLOCK 0 STREAMS x >", "STREAMS x >", "STREAMS x 0", "BLOCK 9 STREAMS x 5")
                  .map(rest -> worker.ask(read + rest).replaceAll("-0|[^0-9]", "")))
          .containsExactly("12345", "678910", "12345", "678910");
      assertThat(worker.ask("XPENDING x g")).startsWith("[:10,");
    }
  }

  @Test
  void aFullStoreStillLetsWorkersTakeJobs() {
    try (Redis small = Redis.start("troupe.kv.max-bytes = 200");
        RawClient worker = small.connect()) {
      assertThat(worker.ask("RPUSH l a b c")).isEqualTo(":3");
      assertThat(worker.ask("RPUSH l d")).startsWith("-OOM");
      assertThat(worker.commands("BLMOVE l m LEFT LEFT 1", "BRPOP l 1").replies(2))
          .containsExactly("a", "[l, c]");
    }
  }
}
