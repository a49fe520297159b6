package dev.troupe.raft.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The language and its libraries, against replies that were recorded from Redis. */
class ScriptAsRedisTest {
  private static List<String> recorded() throws IOException {
    try (var in = ScriptAsRedisTest.class.getResourceAsStream("/lua/as-redis.txt")) {
      return Values.text(in.readAllBytes())
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    }
  }

  private static String printable(String reply) {
    String line = reply.replace("\r\n", "|").replaceAll("script: [0-9a-f]{40}", "script: SHA");
    return Pattern.compile("[^ -~]")
        .matcher(line)
        .replaceAll(match -> "<%02x>".formatted((int) match.group().charAt(0)));
  }

  @Test
  void repliesAreThoseOfRedis() throws IOException {
    List<String> lines = recorded();
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < lines.size(); i += 2) {
      String reply = printable(Scripts.run(lines.get(i)));
      if (!reply.equals(lines.get(i + 1)))
        differences.add("\n" + lines.get(i) + "\nRedis: " + lines.get(i + 1) + "\nhere:  " + reply);
    }
    assertThat(differences).isEmpty();
  }

  /** With other costs, a stored script would stop at another place when its log is replayed. */
  @Test
  void costsStayAsLogsKnowThem() throws IOException {
    List<String> lines = recorded();
    Budget budget = new Budget();
    for (int i = 0; i < lines.size(); i += 2)
      Scripts.run(new ScriptEngine(), lines.get(i), 1, budget);
    assertThat(budget.stepsTaken()).isEqualTo(244788);
  }

  @Test
  void mistypedScriptsFailAsLuaErrors() throws IOException {
    List<String> lines = recorded();
    Random random = new Random(1);
    for (int round = 0; round < Integer.getInteger("script.rounds", 1000); round++) {
      StringBuilder source = new StringBuilder(lines.get(2 * random.nextInt(lines.size() / 2)));
      source.setCharAt(
          random.nextInt(source.length()), source.charAt(random.nextInt(source.length())));
      assertThat(Scripts.run(source.toString()))
          .as("%s", source)
          .doesNotContain("Internal error", "too many local", "compiler assert");
    }
  }
}
