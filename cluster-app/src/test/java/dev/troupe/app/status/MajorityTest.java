package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.json.Json;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MajorityTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1 |  |  | 0 | The only voter is there",
        "n1 n2 |  |  | 0 | All 2 voters are there: none may fail",
        "n1 n2 n3 |  |  | 1 | All 3 voters are there: 1 may fail",
        "n1 n2 n3 n4 |  | n4 | 0 | AWAY: n4, of 4 voters: none more may fail",
        "n1 n2 n3 n4 n5 |  | n4 n9 | 1 | AWAY: n4, of 5 voters: 1 more may fail",
        "n1 n2 n3 |  | n1 n2 | -1 | AWAY: n1, n2, of 3 voters: no majority",
        // Of a joint configuration both halves count (§6).
        "n1 n2 n3 | n1 n4 n5 | n4 | 0 | AWAY: n4, of 5 voters: none more may fail",
      })
  void saysWhoIsAwayAndHowManyMoreMayFail(
      String voters, String outgoing, String silent, int mayFail, String words) {
    var group = Json.MAPPER.createObjectNode();
    for (String name : names(voters)) {
      group.withObject("/voters").put(name, "there");
    }
    for (String name : names(outgoing)) {
      group.withObject("/outgoing").put(name, "there");
    }
    Majority majority = Majority.of(group, Set.of(names(silent)));
    assertThat(majority.mayFail()).isEqualTo(mayFail);
    assertThat(majority.words()).startsWith(words);
  }

  private static String[] names(String text) {
    return text == null ? new String[0] : text.split(" ");
  }
}
