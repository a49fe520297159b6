package dev.troupe.raft.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A script sees nothing in which replicas differ. */
class ScriptReplicaTest {
  @Test
  void keysComeInTheOrderInWhichTheyWereSet() {
    assertThat(
            Scripts.run(
                """
        local t, s = setmetatable({}, {__mode = 'kv'}), ''
        for i, k in ipairs{{}, 'z', type, 0.5, function() end, true, {}, 'a', 1} do t[k] = i end
        collectgarbage()
        for _, v in pairs(t) do s = s .. v end
        return {ok = s}"""))
        .isEqualTo("+912345678\r\n");
  }

  @Test
  void addressesAreCounted() {
    assertThat(Scripts.run("return {ok = tostring(_G) .. tostring(type) .. tostring(_G)}"))
        .isEqualTo("+table: 0x00000001function: 0x00000002table: 0x00000001\r\n");
  }

  @Test
  void chanceFollowsTheSeed() {
    Set<String> throwsOfADie =
        IntStream.range(0, 40)
            .mapToObj(
                seed ->
                    Scripts.run(new ScriptEngine(), "return math.random(6)", seed, new Budget()))
            .collect(Collectors.toSet());
    assertThat(throwsOfADie).hasSize(6);
  }

  @Test
  void earlierScriptsAndTheCacheLeaveNoTrace() {
    String probe =
        "return {math.random(1e9), cjson.encode(1/3), tostring({}), ('a'):upper(), false, #math, KEYS}";
    ScriptEngine engine = new ScriptEngine();
    Budget first = new Budget();
    String reply = Scripts.run(engine, probe, 7, first);
    for (String change :
        List.of(
            "math.randomseed(1)",
            "cjson.encode_number_precision(2)",
            "redis.setresp(3)",
            "KEYS[2] = tostring({})",
            "getmetatable('').__index = {}",
            "rawset(string, 'upper', type)",
            "table.insert(math, 1)")) {
      Scripts.run(engine, change, 7, new Budget());
      Budget again = new Budget();
      assertThat(Scripts.run(engine, probe, 7, again)).as(change).isEqualTo(reply);
      assertThat(again.stepsTaken()).isEqualTo(first.stepsTaken());
    }
  }

  @Test
  void theMachineIsOutOfSight() {
    for (String name : "os io debug package require dofile loadfile print luajava".split(" ")) {
      assertThat(Scripts.run("return " + name)).contains("nonexistent global variable '" + name);
    }
  }
}
