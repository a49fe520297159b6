package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testkit.sim.Shrinker;
import dev.troupe.testkit.sim.SimSeeds;
import dev.troupe.tx.Purses.Mistake;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class EntitySimulationTest {
  private static final Map<Long, Map<String, Long>> PLAYED = new ConcurrentHashMap<>();

  static LongStream seeds() {
    return SimSeeds.upTo(1);
  }

  private static String any(RandomGenerator random) {
    return List.of("a", "b", "ü|%", "").get(random.nextInt(4));
  }

  private static EntitySimulation<Purses> simulation(Mistake mistake) {
    return EntitySimulation.of(system -> new Purses(system, mistake))
        .operation(
            "transfer",
            (purses, random) ->
                purses.transfer("key" + random.nextInt(25), any(random), any(random)))
        .operation("level", (purses, random) -> purses.level(any(random), any(random)))
        .operation(
            "lend",
            (purses, random) ->
                purses.lend(any(random), any(random), Duration.ofMillis(random.nextInt(800))))
        .operation("repay", (purses, random) -> purses.repay(any(random)))
        .operation("tidy", (purses, random) -> purses.tidy(any(random)))
        .operation("audit", (purses, random) -> purses.audit(any(random), any(random)))
        .invariant(
            "the money stays",
            states ->
                states.of("purse", Long.class).values().stream()
                            .mapToLong(held -> held - Purses.OPENING)
                            .sum()
                        + states.of(Purses.LOANS, Long.class).values().stream()
                            .mapToLong(lent -> lent)
                            .sum()
                    == 0);
  }

  /** The counts of a run without a mistake, which is played once for all tests. */
  private static Map<String, Long> played(long seed) throws Exception {
    if (!PLAYED.containsKey(seed)) {
      PLAYED.put(seed, simulation(Mistake.NONE).check(seed));
    }
    return PLAYED.get(seed);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRightApplicationKeepsItsMoneyAndTroupeItsPromises(long seed) throws Exception {
    assertThat(played(seed)).containsKeys("commits with a key", "other commits");
  }

  @Test
  void anOperationThatCommitsAfterALaterOneIsNoViolation() throws Exception {
    assertThat(simulation(Mistake.NONE).check(121_006)).containsKey("commits with a key");
  }

  @Test
  void aSeedRepeatsItsRunWithTimersAndErasures() throws Exception {
    assertThat(played(1))
        .containsKeys("commits of timers", "entities erased", "entities passivated")
        .isEqualTo(simulation(Mistake.NONE).check(1));
  }

  @Test
  void aTransferInTwoTransactionsIsFoundAndShrunk() {
    assertThatThrownBy(() -> simulation(Mistake.TRANSFER_IN_TWO_TRANSACTIONS).check(1))
        .hasMessageContaining("the money stays")
        .hasMessageContaining("not after a commit of transfer")
        .hasMessageContaining("events to 1 in");
  }

  @ParameterizedTest
  @CsvSource({
    "READ_BEFORE_THE_TRANSACTION, the operations are serializable",
    "REPAYMENT_KEEPS_THE_TIMER, not after a commit of a timer"
  })
  void aMistakeIsFound(Mistake mistake, String words) {
    assertThatThrownBy(
            () ->
                simulation(mistake)
                    .check(
                        1,
                        new Shrinker(Integer.getInteger("sim.shrink", 0), Duration.ofMinutes(1))))
        .hasMessageContaining(words);
  }

  @Test
  void aRunInWhichNothingSucceedsFailsWithTheCause() {
    EntitySimulation<Transactions> inVain =
        EntitySimulation.of(system -> TxNode.get(system).transactions())
            .operation(
                "unbound", (client, random) -> client.runBlocking("key", tx -> new Object()));

    assertThatThrownBy(() -> inVain.check(1))
        .hasMessageContaining("no operation has succeeded")
        .hasMessageContaining("serialization-bindings");
  }
}
