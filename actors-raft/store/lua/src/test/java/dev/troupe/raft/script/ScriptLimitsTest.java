package dev.troupe.raft.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No script holds up the thread that runs it, or fills its heap or stack. */
class ScriptLimitsTest {
  private static final String SETUP =
      "local s, z, t = ('a'):rep(1e5), ('a'):rep(1e5), {} for i = 1, 5000 do t[i] = -i end ";

  /** Each is repeated until a limit ends it. */
  private static final List<String> WORK =
      """
      local x = i * 2 % 7
      s = s .. s
      s:rep(2^31)
      t[{}] = {}
      t[i + 0.5] = i
      t['k' .. i] = function() return i end
      t[s] = t[z]
      local x = s <= z
      local x = i .. 'x' .. 1 / i
      local x = 1e-300 .. ''
      tonumber('2.2250738585072012e-308')
      tonumber('-1.5')
      math.sin(1e300) math.fmod(1e300, 3)
      s:find('.-.-.-b')
      s:find(z:sub(5e4) .. 'b', 1, true)
      s:gsub('[%w]', '%0')
      s:upper():reverse()
      string.format('%5d %x %.99f', i, i, 0.1)
      table.sort(t)
      table.sort(t, function() return true end)
      table.insert(t, -2^31, 1)
      table.concat(t)
      select('#', unpack(t))
      for k in pairs(t) do end
      pcall(error, 'x')
      local function f(n) return n > 0 and 1 + f(n - 1) or #n end pcall(f, 190)
      t = {t, t} cjson.encode(t)
      cjson.decode(cjson.encode(s))
      pcall(cjson.decode, ('['):rep(199))
      cmsgpack.unpack(cmsgpack.pack(t))
      struct.unpack(('b'):rep(5000), s)
      redis.sha1hex(s)
      redis.call(':1\\r\\n')
      loadstring('return 1')
      loadstring(('('):rep(300))
      loadstring(('a=b.c '):rep(5000))
      loadstring('return a' .. (' or a'):rep(2000))
      """
          .lines()
          .map(work -> SETUP + "pcall(function() for i = 1, 1/0 do " + work + " end end)")
          .toList();

  @Test
  void pcallDoesNotCatchTheLimitOfAnyKindOfWork() {
    for (String source : WORK) {
      Budget mostlySpent = new Budget();
      mostlySpent.steps(Budget.STEPS - 100_000);
      assertThat(Scripts.run(new ScriptEngine(), source, 1, mostlySpent))
          .as(source)
          .startsWith("-ERR Script exceeded the limit of");
    }
  }

  @Test
  @Tag("soak")
  void aFullBudgetEndsWithinAnElectionTimeout() {
    var threads = ManagementFactory.getThreadMXBean();
    Scripts.run("return 1");
    long longest = 0;
    for (String source : WORK) {
      long start = threads.getCurrentThreadCpuTime();
      String reply = Scripts.run(source);
      long millis = (threads.getCurrentThreadCpuTime() - start) / 1_000_000;
      System.out.printf("%4d ms %s%n", millis, source.substring(SETUP.length()));
      assertThat(reply).as(source).startsWith("-ERR Script exceeded the limit of");
      longest = Math.max(longest, millis);
    }
    assertThat(longest).isLessThan(500);
  }

  @Test
  void memoryIsRefusedBeforeItIsTaken() {
    assertThat(Scripts.run("return ('abc'):rep(2^31)")).contains("bytes of memory");
    assertThat(Scripts.run("local t = {('a'):rep(1e6)} for i = 1, 60 do t = {t, t} end return t"))
        .startsWith("-ERR Script exceeded");
  }

  @Test
  void aBudgetPaysOnceForEachScriptThatIsCompiled() {
    ScriptEngine engine = new ScriptEngine();
    Budget budget = new Budget();
    String source = "return a" + " or a".repeat(2000);
    assertThat(engine.check(Values.bytes(source), budget).error()).isNull();
    assertThat(engine.check(Values.bytes(source), budget).error()).isNull();
    assertThat(engine.check(Values.bytes(source + " "), budget).error()).contains("steps");
  }

  @Test
  void scriptsShareABudget() {
    Budget budget = new Budget();
    Scripts.run(new ScriptEngine(), "while true do end", 1, budget);
    assertThat(Scripts.run(new ScriptEngine(), "return 1", 1, budget))
        .startsWith("-ERR Script exceeded");
  }

  @Test
  void theDeepestRecursionsFitIntoHalfOfTheUsualStack() throws Exception {
    Map<String, String> refusals =
        Map.of(
            "local function g() pcall(g) end g()", "levels of nesting",
            "('a'):rep(999):find(('a?'):rep(999))", "levels of nesting",
            "cjson.decode_max_depth(1e6) cjson.decode(('['):rep(1e4))", "levels of nesting",
            "local t = {} t[1] = t cjson.encode(t)", "excessive nesting",
            "cmsgpack.unpack(('\\145'):rep(1e4))", "levels of nesting",
            "assert(loadstring('return ' .. ('f{a='):rep(999)))", "too complex",
            "assert(loadstring(('function f() '):rep(999)))", "syntax levels",
            "assert(loadstring(('a,'):rep(399) .. 'a=' .. ('('):rep(999)))", "syntax levels",
            "assert(loadstring(('a,'):rep(2e4) .. 'a=1'))", "too many variables",
            "assert(loadstring((('a,'):rep(300) .. 'a=function() '):rep(90)))",
                "too many variables");
    for (var refusal : refusals.entrySet()) {
      String source =
          "local t = setmetatable({}, {__index = function(t, n) if n > 0 then return t[n - 1] end "
              + refusal.getKey()
              + " end}) return t[195]";
      FutureTask<String> reply = new FutureTask<>(() -> Scripts.run(source));
      new Thread(null, reply, "small-stack", 512 << 10).start();
      assertThat(reply.get()).as(source).contains(refusal.getValue());
    }
  }

  @Test
  void longScriptsCompileUpToALimit() {
    String items =
        IntStream.rangeClosed(1, 3000).mapToObj(i -> i + ",").collect(Collectors.joining());
    assertThat(Scripts.run("local t = {" + items + "} return #t + t[2999] + ('ab'):len()"))
        .isEqualTo(":6001\r\n");
    assertThat(Scripts.run(" ".repeat(Script.MAX_BYTES + 1))).contains("bytes of source");
    assertThat(Scripts.run("local a ".repeat(201))).contains("too many local variables");
  }

  @Test
  void anyArgumentsOfAnyFunctionGiveAResultOrALuaError() {
    List<String> values =
        List.of(
            "nil",
            "0",
            "-1",
            "2",
            "2^31",
            "-2^31",
            "0/0",
            "''",
            "'%'",
            "'c0'",
            "'i0'",
            "'\\255'",
            "{}",
            "{1, 2}",
            "type",
            "cjson.null");
    Random random = new Random(1);
    for (int round = 0; round < Integer.getInteger("script.rounds", 1000) / 10; round++) {
      String args =
          random
              .ints(1 + round % 4, 0, values.size())
              .mapToObj(values::get)
              .collect(Collectors.joining(","));
      String source =
          "for _, library in ipairs{_G, math, bit, cjson, cmsgpack, struct, table, string} do for _, f in pairs(library) do pcall(f, "
              + args
              + ") end end";
      assertThat(Scripts.run(source)).as(args).doesNotContain("Internal error");
    }
  }
}
