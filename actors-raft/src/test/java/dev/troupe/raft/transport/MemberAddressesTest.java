package dev.troupe.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MemberAddressesTest {
  private static final Map<String, String> SETTINGS = Map.of("n1", "a", "n2", "b");

  @Test
  void theLogCountsUnlessItHasThisNodeElsewhere() {
    MemberAddresses n1 = new MemberAddresses("n1", SETTINGS, false);
    assertThat(n1.resolve(new TreeMap<>(Map.of("n1", "a", "n2", "y"))).values())
        .containsExactly("a", "y");
    assertThat(n1.resolve(new TreeMap<>(Map.of("n1", "x", "n2", "y", "n3", "z"))).values())
        .containsExactly("a", "b", "z");
  }

  @Test
  void aNodeThatJoinsIgnoresAddressesFromBeforeItsTime() {
    MemberAddresses n1 = new MemberAddresses("n1", SETTINGS, true);
    SortedMap<String, String> without = new TreeMap<>(Map.of("n2", "y"));
    assertThat(n1.resolve(without).values()).containsExactly("b");
    n1.resolve(new TreeMap<>(SETTINGS));
    assertThat(n1.resolve(without).values()).containsExactly("y");
  }
}
