package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.raft.RunSettings;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.Banks.V1;
import dev.troupe.raft.typed.Banks.V2;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Times;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.apache.pekko.serialization.jackson.JacksonMigration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BehaviorScenarioTest {
  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  private static RaftRequest<?> request(RandomGenerator random) {
    return random.nextInt(3) > 0 ? new Add(random.nextInt(-4, 8)) : Get.INSTANCE;
  }

  private static StateMachineSimulation quiet(BehaviorScenario<?> scenario) {
    return StateMachineSimulation.of(scenario)
        .withConfig(Counter.CONFIG + Banks.CONFIG)
        .withSettings(new RunSettings(3, 3, 30, Duration.ZERO, Duration.ofSeconds(4)));
  }

  private static void fails(BehaviorScenario<?> scenario, String... message) {
    assertThatThrownBy(() -> quiet(scenario).run(1)).hasMessageContainingAll(message);
  }

  @Test
  void reportsABrokenInvariant() {
    var counter = BehaviorScenario.of(Counter.OLD, BehaviorScenarioTest::request);
    fails(counter.invariant("at most 20", count -> count <= 20), "at most 20", "after Add");
    assertThat(quiet(counter.invariant("never below 0", count -> count >= 0)).run(1).answered())
        .isGreaterThan(30);
  }

  @Test
  void reportsAQueueThatGivesOneJobToEveryWorker() {
    fails(queue(0), "each job goes to one worker", "does not hold");
    assertThat(quiet(queue(1)).run(1).answered()).isGreaterThan(30);
  }

  private static BehaviorScenario<Long> queue(long step) {
    return BehaviorScenario.of(
            RaftBehavior.of("queue", 0L)
                .onCommand(Add.class, (job, take) -> RaftEffect.of(job + step, job)),
            random -> new Add(0))
        .replies(
            "each job goes to one worker",
            Add.class,
            jobs -> Set.copyOf(jobs).size() == jobs.size());
  }

  @Test
  void reportsAHandlerThatAlwaysThrows() {
    var scenario = BehaviorScenario.of(Counter.OLD, random -> new Add(-1));
    fails(scenario, "Add never succeeded", "below zero");
    assertThat(quiet(scenario.mayAlwaysThrow(Add.class)).run(1).answered()).isGreaterThan(30);
  }

  @Test
  void reportsANextVersionThatCannotReadTheState() {
    String lost = Banks.MIGRATIONS.replace(Banks.ToV2.class.getName(), Broken.class.getName());
    fails(banks(lost), "the next version cannot read");
  }

  /** Knows no older version. */
  public static final class Broken extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public JsonNode transform(int fromVersion, JsonNode json) {
      throw new IllegalArgumentException("version " + fromVersion);
    }
  }

  /** Odd seeds edit a rule and add a command; even ones also rename classes and fields. */
  @ParameterizedTest
  @MethodSource("seeds")
  void anEditedVersionTakesOverUnderFaults(long seed) {
    BehaviorScenario<?> scenario = seed % 2 == 0 ? banks(Banks.MIGRATIONS) : counters();
    var report =
        StateMachineSimulation.of(scenario).withConfig(Counter.CONFIG + Banks.CONFIG).run(seed);
    assertThat(report.exercised().crashes()).isGreaterThanOrEqualTo(3);
  }

  @Test
  void anOldMemberRefusesTheNewVersionsClassOfState() {
    anEditedVersionTakesOverUnderFaults(8184);
  }

  @Test
  void divergedFollowersWithAFullBacklogLetANewLeaderCommit() {
    anEditedVersionTakesOverUnderFaults(8435);
  }

  private static BehaviorScenario<?> counters() {
    var next =
        Counter.WITH_FEE.onCommand(Times.class, (count, it) -> RaftEffect.of(count / 2, count));
    return BehaviorScenario.of(Counter.OLD, BehaviorScenarioTest::request)
        .upgradeTo(
            BehaviorScenario.of(
                next, random -> random.nextInt(8) == 0 ? new Times(0) : request(random)));
  }

  private static BehaviorScenario<?> banks(String migrations) {
    return BehaviorScenario.of(
            V1.behavior(it -> it),
            random -> random.nextBoolean() ? new V1.Deposit(who(random), 5) : new V1.Balance("a0"))
        .upgradeTo(
            BehaviorScenario.of(
                V2.behavior(it -> it - 1),
                random ->
                    random.nextBoolean() ? new V2.Payment(who(random), 5) : new V2.Balance("a0")),
            migrations);
  }

  private static String who(RandomGenerator random) {
    return "a" + random.nextInt(4);
  }
}
