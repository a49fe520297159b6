package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.Directory;
import dev.troupe.tx.entity.EntityTypes;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class EntityMeaningTest {
  private static LongUnaryOperator fee(long cents) {
    return sum -> sum - cents;
  }

  private static Directory.Node member(String name, int shards, boolean reachable) {
    return new Directory.Node(
        name, new TreeSet<>(List.of("tx", "tx-shards-" + shards)), "", 0, reachable, null);
  }

  @Test
  void aRuleIsItsCodeAndWhatItHasCaptured() {
    assertThat(EntityTypes.isSame(fee(1_000), fee(1_000), 0)).isTrue();
    assertThat(EntityTypes.isSame(fee(1_000), fee(2_000), 0)).isFalse();
    LongUnaryOperator twice = sum -> 2 * sum;
    LongUnaryOperator half = sum -> sum / 2;
    assertThat(EntityTypes.isSame(twice, half, 0)).isFalse();
  }

  @Test
  void onlyALivingMemberWithAnotherNumberOfShardsCounts() {
    assertThat(
            EntityTypes.disagreement(
                "n1", 4, List.of(member("n1", 4, true), member("n2", 40, false))))
        .isEmpty();
    assertThat(EntityTypes.disagreement("n1", 4, List.of(member("n2", 40, true))).orElseThrow())
        .contains("4 on n1, but 40 on n2");
  }
}
