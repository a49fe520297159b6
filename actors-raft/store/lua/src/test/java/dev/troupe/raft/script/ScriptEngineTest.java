package dev.troupe.raft.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptEngineTest {
  private final ScriptEngine engine = new ScriptEngine();

  private String run(String source, int protocol, ScriptEngine.Commands commands) {
    return Values.text(
        engine.run(
            Values.bytes(source), List.of(), List.of(), 1, protocol, commands, new Budget()));
  }

  @Test
  void commandsGetBytesAndAllDigitsOfNumbers() {
    List<String> seen = new ArrayList<>();
    String reply =
        run(
            "return redis.call('set', '\\0\\255', 2^53 - 1, 0.1)",
            2,
            (argv, protocol) -> {
              argv.forEach(word -> seen.add(Values.text(word)));
              return Values.bytes("+OK\r\n");
            });
    assertThat(reply).isEqualTo("+OK\r\n");
    assertThat(seen).containsExactly("set", "\0\377", "9007199254740991", "0.10000000000000001");
  }

  @Test
  void eachTypeOfReplyPassesThroughAScript() {
    String two = "*6\r\n+OK\r\n-ERR no\r\n:-7\r\n$2\r\n\r\n\r\n$-1\r\n*0\r\n";
    String three = "*6\r\n#f\r\n,1.5\r\n(12\r\n=5\r\ntxt:a\r\n%1\r\n:1\r\n#t\r\n~1\r\n:4\r\n";
    ScriptEngine.Commands store = (argv, protocol) -> Values.bytes(protocol == 2 ? two : three);
    assertThat(run("return redis.call('x')", 2, store)).isEqualTo(two);
    assertThat(run("return redis.call('x')", 3, store)).isEqualTo(two.replace("$-1", "_"));
    assertThat(run("redis.setresp(3) return redis.call('x')", 3, store)).isEqualTo(three);
  }

  @Test
  void callRaisesTheErrorOfACommandAndPcallReturnsIt() {
    String source = "local x\nredis.call('-WRONGTYPE no\\r\\n')";
    assertThat(Scripts.run(source))
        .isEqualTo(
            "-WRONGTYPE no script: "
                + ScriptEngine.sha1(Values.bytes(source))
                + ", on @user_script:2.\r\n");
    assertThat(Scripts.run("return redis.pcall('-E no\\r\\n').err")).isEqualTo("$4\r\nE no\r\n");
  }

  @Test
  void aFailureOfTheStoreIsNotTurnedIntoAReply() {
    RuntimeException failure = new IllegalStateException();
    assertThatThrownBy(
            () ->
                run(
                    "pcall(redis.pcall, 'x')",
                    2,
                    (argv, protocol) -> {
                      throw failure;
                    }))
        .isSameAs(failure);
  }

  @Test
  void checkReportsFlagsAndErrors() {
    assertThat(
            engine.check(Values.bytes("#!lua flags=no-writes\nreturn 1"), new Budget()).noWrites())
        .isTrue();
    assertThat(engine.check(Values.bytes("return 1"), new Budget()).noWrites()).isFalse();
    assertThat(engine.check(Values.bytes("#!lua flags=x\n"), new Budget()).error())
        .isEqualTo("ERR Unexpected flag in script shebang: x");
    assertThat(engine.check(Values.bytes("#!lua\nreturn +"), new Budget()).error())
        .isEqualTo("ERR Error compiling script (new function): user_script:2: unexpected symbol");
  }
}
