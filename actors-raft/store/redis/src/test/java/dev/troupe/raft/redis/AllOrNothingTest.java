package dev.troupe.raft.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.script.ScriptEngine;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit or a missing feature undoes a whole transaction or script; Redis' own errors do not. */
class AllOrNothingTest {
  private final Redis redis =
      Redis.start(
          "troupe.kv { max-reply-bytes = 4000, max-bytes = 128 MiB, max-command-bytes = 2 MiB }");
  private final RawClient client = redis.connect();

  @AfterEach
  void close() {
    client.close();
    redis.close();
  }

  private String eval(String script) {
    return client.send(RawClient.encode("EVAL", script, "0")).reply();
  }

  private String exec(String... commands) {
    client.commands("MULTI").commands(commands).commands("EXEC");
    return client.replies(commands.length + 2).get(commands.length + 1);
  }

  private void fill() {
    String value = "x".repeat(3000);
    client
        .commands("SET kept 1 EX 100", "SET text " + value, "RPUSH list " + value + " " + value)
        .replies(3);
  }

  private void assertUnchangedAndCounted() {
    assertThat(client.commands("GET kept", "PERSIST kept", "DBSIZE").replies(3))
        .containsExactly("1", ":1", ":3");
    assertThat(client.ask("INFO stats")).contains("troupe_limit_refusals:1\r");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          TOOLARGE    | LRANGE list 0 -1
          TOOLARGE    | MGET text text
          TOOLARGE    | SETRANGE text 1048576 x
          TOOLARGE    | BITFIELD text SET u8 9000000 1
          TOOLARGE    | LCS text text
          TOOLARGE    | EVAL return(string.rep('x',5000)) 0
          TOOLARGE    | EVAL pcall(string.rep,'x',2^30) 0
          UNSUPPORTED | EVAL redis.pcall('pfadd','a','b') 0
          UNSUPPORTED | EVAL pcall(cjson.new) 0
          """)
  void aRefusalUndoesItsTransaction(String code, String command) {
    fill();
    assertThat(exec("INCR kept", "DEL kept", "SET new 1", command, "DEL list"))
        .startsWith("-" + code + " ")
        .endsWith("(the transaction is undone)");
    assertUnchangedAndCounted();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          TOOLARGE    | pcall(redis.call, 'setrange', 'a', 2^20, 'x')
          TOOLARGE    | redis.pcall('get', string.rep('k', 2^17))
          TOOLARGE    | local function f() return 1 + f() end pcall(f)
          TOOLARGE    | for i = 1, 100 do redis.call('setrange', i, 1e6, 'x') end
          TOOLARGE    | for i = 1, 100 do redis.call('setrange', i, 1e6, 'x') redis.call('flushall') end
          TOOLARGE    | local s = string.rep('x', 1e6) for i = 1, 40 do redis.call('publish', 'c', s) end
          TOOLARGE    | while true do redis.pcall('restore', 'k', 0, 'x') end
          TOOLARGE    | local t, s = {}, ('x'):rep(1e6) for i = 1, 101 do t[i] = s end return t
          TOOLARGE    | pcall(cjson.decode, ('['):rep(300) .. (']'):rep(300))
          TOOLARGE    | local t = {} for i = 1, 300 do t = {t} end cjson.encode(t)
          UNSUPPORTED | redis.pcall('sort', 'list')
          UNSUPPORTED | redis.call('hexpire', 'h', 1)
          UNSUPPORTED | redis.call('info')
          UNSUPPORTED | redis.call('object', 'idletime', 'kept')
          UNSUPPORTED | coroutine.create(type)
          UNSUPPORTED | cjson.new()
          UNSUPPORTED | struct.pack('i16', 1)
          UNSUPPORTED | local new = cjson.new new()
          UNSUPPORTED | local function f(g) return g() end pcall(f, redis.acl_check_cmd)
          UNSUPPORTED | xpcall(rawget(string, 'dump'), type)
          UNSUPPORTED | local s = 'x' s:dump()
          UNSUPPORTED | assert(cjson.new, 'needs it')
          UNSUPPORTED | return 'v' .. cmsgpack._VERSION
          UNSUPPORTED | pcall(loadstring('return coroutine.wrap(type)'))
          UNSUPPORTED | pcall(struct.pack, 'i16', 1)
          UNSUPPORTED | redis.pcall('info')
          UNSUPPORTED | redis.pcall('sort_ro', 'list')
          UNSUPPORTED | redis.call('readonly')
          UNSUPPORTED | error('no: ' .. redis.pcall('hexpire', 'h', 1).err)
          TOOLARGE    | local t = {} for i = 1, 300 do t = {t} end pcall(cjson.encode, t)
          TOOLARGE    | local t = {} for i = 1, 300 do t = {t} end return t
          TOOLARGE    | loadstring('return 1' .. (',1'):rep(500))
          """)
  void aRefusalUndoesItsScript(String code, String rest) {
    fill();
    assertThat(
            eval(
                "redis.call('incr', 'kept') redis.call('flushall') redis.call('set', 'kept', 5) "
                    + rest))
        .startsWith("-" + code + " ")
        .endsWith("(the script is undone)");
    assertUnchangedAndCounted();
  }

  @Test
  void theRepliesOfATransactionCountTogether() {
    fill();
    assertThat(exec("GET text", "GETDEL text")).startsWith("-TOOLARGE ");
    assertUnchangedAndCounted();
  }

  @Test
  void errorsThatRedisHasTooUndoNothing() {
    assertThat(exec("INCR n", "LPOP n", "EVAL redis.call('incr','n')error('x') 0", "INCR n"))
        .startsWith("[:1, -WRONGTYPE")
        .endsWith(":3]");
    assertThat(eval("if redis.pcall('hexpire', 'h').err then return redis.call('incr', 'n') end"))
        .isEqualTo(":4");
  }

  @Test
  void aScriptMayUseAnyCodeAndTestForAMissingName() {
    client.ask("SELECT 15");
    assertThat(
            eval(
                "if not cjson.new then redis.call('incr', 'n') end return {err = 'UNSUPPORTED type'}"))
        .isEqualTo("-UNSUPPORTED type");
    assertThat(client.ask("GET n")).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local t = {} t.new()",
        "error('integral size 9 is larger than limit of 8')",
        "error({err = 'ERR Script exceeded the limit of my patience'})",
        "return redis.error_reply('ERR the queue is over troupe.kv.max-bytes')",
        "redis.call('nonsense')",
        "struct.pack('i33', 1)"
      })
  void aScriptsOwnErrorUndoesNothingWhateverItsText(String rest) {
    assertThat(eval("redis.call('incr', 'n') " + rest)).startsWith("-ERR ");
    assertThat(client.ask("GET n")).isEqualTo("1");
  }

  /** These are the results of release 0.6, whose members may apply the same entries. */
  @Test
  void beforeTheClusterVersionRisesTheTextOfAnErrorDecides() {
    redis.front.clusterVersion = () -> 6;
    assertThat(
            Stream.of(
                    "local new = cjson.new new()",
                    "pcall(cjson.new) redis.pcall('info') redis.pcall('hexpire')",
                    "local t = {} t.new()",
                    "redis.call('info')",
                    "error({err = 'ERR Script exceeded the limit of my patience'})",
                    "local t = {} for i = 1, 300 do t = {t} end cjson.encode(t)")
                .map(
                    rest -> eval("redis.call('incr', 'n') " + rest + " return 0").split(" ", 2)[0]))
        .containsExactly("-ERR", ":0", "-UNSUPPORTED", "-UNSUPPORTED", "-TOOLARGE", "-TOOLARGE");
    assertThat(client.ask("GET n")).isEqualTo("2");
  }

  @Test
  void anArgumentOfAScriptMayBeLargerThanAValue() {
    assertThat(client.ask("EVAL return#ARGV[1] 0 " + "x".repeat(1_500_000))).isEqualTo(":1500000");
  }

  @Test
  void aMissingOptionSpoilsItsTransaction() {
    assertThat(exec("SET a 1", "OBJECT IDLETIME a")).startsWith("-EXECABORT");
  }

  @Test
  void aFullStoreRefusesTheWholeTransactionOfScripts() {
    fill();
    redis.group.usage.limitGrowth(() -> Optional.of("the disk is full"));
    assertThat(exec("DEL kept", "EVAL redis.call('set','a',1) 0", "EVAL return 0"))
        .startsWith("-EXECABORT ");
    assertUnchangedAndCounted();
  }

  @Test
  void aScriptMayReadAndReturnMoreThanACommand() {
    fill();
    assertThat(eval("return redis.call('lrange', 'list', 0, -1)")).hasSize(6004);
  }

  @Test
  void aLongScriptIsPaidForOnceInATransaction() {
    String digest = client.ask("SCRIPT LOAD redis.call('incr','n')--" + "x".repeat(20_000));
    exec(Stream.generate(() -> "EVALSHA " + digest + " 0").limit(500).toArray(String[]::new));
    assertThat(client.ask("GET n")).isEqualTo("500");
  }

  @Test
  void theScriptOfARefusedTransactionServesTheNextOne() {
    String digest = ScriptEngine.sha1("return(7)".getBytes(StandardCharsets.UTF_8));
    assertThat(exec("EVAL return(7) 0 " + "x".repeat(2 << 20))).startsWith("-EXECABORT");
    assertThat(exec("EVALSHA " + digest + " 0", "EVALSHA " + digest + " 0")).isEqualTo("[:7, :7]");
    client.ask("SCRIPT FLUSH");
    assertThat(exec("EVALSHA " + digest + " 0")).startsWith("[-NOSCRIPT");
  }
}
