package dev.troupe.mapreduce.scratch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.scratch.EvictionRules.Shortage;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EvictionRulesTest {
  private static final long MIB = 1 << 20;
  private static final Map<String, Long> SMALL = Map.of("small", 2 * MIB);
  private static final Map<String, Long> BOTH = Map.of("small", 2 * MIB, "large", 900 * MIB);

  private static Optional<String> victim(
      long missing, int seconds, Map<String, Long> jobs, long deleting) {
    return EvictionRules.victim(
        new Shortage(missing, Duration.ofSeconds(seconds), jobs, jobs, deleting));
  }

  @Test
  void ofTwoNodesOnOneDiskThatWithTheLargerJobActsFirst() {
    assertThat(victim(MIB, 2, BOTH, 0)).contains("large");
    assertThat(victim(MIB, 2, SMALL, 0)).isEmpty();
    assertThat(victim(MIB, 3, SMALL, 0)).contains("small");
  }

  @Test
  void aUserWithManyJobsGivesWayBeforeOneLargerJob() {
    String id = "-0123456789abcdef";
    Map<String, Long> jobs =
        Map.of("ann__a" + id, 300 * MIB, "bob__a" + id, 200 * MIB, "bob__b" + id, 201 * MIB);
    assertThat(victim(MIB, 5, jobs, 0)).contains("bob__b" + id);
  }

  @Test
  void writesThatGoOnEndTheWait() {
    assertThat(victim(MIB, 0, BOTH, 0)).isEmpty();
    Map<String, Long> before = Map.of("small", 2 * MIB, "large", 880 * MIB);
    assertThat(EvictionRules.victim(new Shortage(MIB, Duration.ZERO, before, BOTH, 0)))
        .contains("large");
  }

  @Test
  void aDeepShortageEndsTheWaitOnlyForAJobThatMatters() {
    assertThat(victim(100 * MIB, 0, BOTH, 0)).contains("large");
    assertThat(victim(100 * MIB, 0, SMALL, 0)).isEmpty();
  }

  @Test
  void noFurtherJobGoesWhileDeletionsWillMakeRoom() {
    assertThat(victim(9 * MIB, 5, SMALL, 10 * MIB)).isEmpty();
    assertThat(victim(9 * MIB, 5, SMALL, MIB)).contains("small");
    assertThat(victim(9 * MIB, 10, SMALL, 10 * MIB)).contains("small");
  }
}
