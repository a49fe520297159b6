package dev.troupe.craq.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.chain.Lease;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaseDamageTest {
  @Test
  void aChainNeedsOneMemberThatRuns() {
    assertThat(withFull().damage(Set.of("b"))).isEmpty();
    assertThat(withFull().damage(Set.of("a")).orElseThrow())
        .contains("1 chains", "start the nodes");
  }

  @Test
  void aFullNodeCountsOnlyIfItHasAChain() {
    Set<String> all = Set.of("a", "b", "c", "d");
    assertThat(withFull("d").damage(all)).isEmpty();
    assertThat(withFull("d", "c").damage(all).orElseThrow()).contains("chains on c", "add room");
  }

  private static Lease withFull(String... nodes) {
    var founded = new Configuration.Founded(1, List.of(chain(0, "a", "b"), chain(1, "b", "c")));
    return new Lease(Configuration.NONE.after(founded), 0, List.of(nodes), List.of());
  }

  private static Chain chain(int number, String... nodes) {
    return Chain.found(number, 1, Stream.of(nodes).map(it -> new Chain.Copy(it, 1, 1)).toList());
  }
}
