package dev.troupe.raft.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script's memory is what it can reach, by whichever way. */
class LiveValuesTest {
  private static String run(String body) {
    String source =
        "local t, x = {}, ('x'):rep(1e4) for i = 1, 500 do local s = x .. i "
            + body
            + " end return 1";
    return Values.text(
        new ScriptEngine()
            .run(
                Values.bytes(source),
                List.of(),
                List.of(),
                1,
                2,
                (words, protocol) -> null,
                Budget.collecting(1 << 20)));
  }

  @Test
  void garbageIsGivenBack() {
    assertThat(run("t = {s} t.self = t pcall(function() return s .. s end)")).isEqualTo(":1\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "t[i] = s",
        "t[s] = 1",
        "t = {next = t, text = s}",
        "t[i] = setmetatable({}, {s})",
        "t[i] = function() return s end",
        "t[i] = (function(a, b) return function() return a end end)(1, s)",
        "t[i] = s:gmatch('y')",
        "t[i] = loadstring('return [[' .. s .. ']]')",
        "tostring({s})",
        "x:sub(1, 200):gsub('.', function() return s end)"
      })
  void whatIsHeldCounts(String body) {
    assertThat(run(body)).contains("1048576 bytes of memory");
  }
}
