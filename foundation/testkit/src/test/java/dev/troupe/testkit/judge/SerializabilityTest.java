package dev.troupe.testkit.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testkit.judge.Serializability.Append;
import dev.troupe.testkit.judge.Serializability.Read;
import dev.troupe.testkit.judge.Serializability.Step;
import dev.troupe.testkit.judge.Serializability.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SerializabilityTest {

  /**
   * "x+1" appends, "x=12" reads the list 1, 2. ';' is at the same time, '>' later; '!' failed, '?'
   * unknown.
   */
  private static History history(String text) {
    History history = new History();
    long time = 0;
    for (String together : text.split(">")) {
      time += 10;
      for (String one : together.split(";")) {
        List<Step> steps = new ArrayList<>();
        List<List<Long>> lists = new ArrayList<>();
        for (String word : one.replaceAll("[!?]", "").strip().split(" ")) {
          String key = word.substring(0, 1);
          if (word.charAt(1) == '+') {
            steps.add(new Append(key, Long.parseLong(word.substring(2))));
          } else {
            steps.add(new Read(key));
            lists.add(word.substring(2).chars().mapToObj(digit -> (long) digit - '0').toList());
          }
        }
        History.Operation operation = history.invoke("c", "", new Transaction(steps), time);
        if (one.contains("!")) {
          operation.failed(time + 5);
        } else if (!one.contains("?")) {
          operation.ok(lists, time + 5);
        }
      }
    }
    return history;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x+1 y+1; x= y=; x=1 y=1",
        "x+1? > x= > x=1",
        "x+1? y+1 > x= y=",
        "x+1! > x=",
        "x= x+1 x=1 x+2 > x=12"
      })
  void rightHistoriesPass(String text) {
    assertThat(Serializability.violation(history(text), true)).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "dirty write, x+1 y+1; x+2 y+2; x=12 y=21, these 2",
    "aborted read, x+1!; x=1, has failed",
    "intermediate read, x+1 x+2; x=1, these 2",
    "circular flow, x+1 y=1; y+1 x=1, these 2",
    "lost update, x= x+1; x= x+2, these 2",
    "read skew, x+1 y+1?; x=1 y=, these 2",
    "write skew, x= y+1; y= x+1, these 2",
    "long fork, x+1; y+1; x=1 y=; x= y=1, these 4",
    "the shorter of two cycles, x+1; y+1; x=1 y=; x= y=1; a= b+1; b= c+1; c= a+1, these 3",
    "done twice, x+1; x=11, twice",
    "invented, x=7, nobody",
    "two orders, x+1; x+2; x=12; x=2, different orders",
    "own write missed, x+1 x=, its own"
  })
  void anomaliesAreFound(String anomaly, String text, String said) {
    assertThat(Serializability.violation(history(text), false).orElseThrow()).contains(said);
  }

  @Test
  void aStaleReadIsWrongOnlyIfStrictAndIsShownWithoutBystanders() {
    History history = history("x+1 > y+1 > y=1 > x=");
    assertThat(Serializability.violation(history, false)).isEmpty();
    assertThatThrownBy(() -> Serializability.check(history))
        .hasMessage(
            """
            no order fits these 2 transactions
              [40 .. 45] c: [read x] = [[]]
                is before the next: it has read x without 1
              [10 .. 15] c: [append 1 to x] = []
                is before the first: it had ended when that began""");
  }

  /**
   * Runs steps in a random interleaving without any isolation, and tries every serial order beside.
   */
  @Test
  void itAgreesWithASearchThroughAllOrders() {
    Random random = new Random(1);
    int wrong = 0;
    for (int round = 0; round < 1_000; round++) {
      String[] transactions = {"z=", "z=", "z=", "z="};
      Map<String, String> lists = new HashMap<>(Map.of("x", "", "y", ""));
      for (int step = 1; step <= 8; step++) {
        String key = random.nextBoolean() ? "x" : "y";
        boolean appends = random.nextBoolean();
        transactions[random.nextInt(4)] +=
            " " + key + (appends ? "+" + step : "=" + lists.get(key));
        lists.merge(key, appends ? "" + step : "", String::concat);
      }
      String text = String.join(";", transactions);
      boolean found = Serializability.violation(history(text), true).isPresent();
      assertThat(found).as(text).isNotEqualTo(hasOrder(List.of(transactions), Map.of()));
      wrong += found ? 1 : 0;
    }
    assertThat(wrong).isBetween(100, 900);
  }

  private static boolean hasOrder(List<String> left, Map<Character, String> before) {
    for (String next : left) {
      Map<Character, String> lists = new HashMap<>(before);
      boolean fits = true;
      for (String word : next.split(" ")) {
        String now =
            lists.merge(
                word.charAt(0), word.charAt(1) == '+' ? word.substring(2) : "", String::concat);
        fits &= word.charAt(1) == '+' || now.equals(word.substring(2));
      }
      List<String> rest = new ArrayList<>(left);
      rest.remove(next);
      if (fits && hasOrder(rest, lists)) {
        return true;
      }
    }
    return left.isEmpty();
  }
}
