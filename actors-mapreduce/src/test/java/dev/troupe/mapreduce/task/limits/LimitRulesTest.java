package dev.troupe.mapreduce.task.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.limits.LimitRules.Seen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LimitRulesTest {
  private static final long MIB = 1 << 20;
  private static final long PLENTY = Long.MAX_VALUE;
  private static final Limits LIMITS = new Limits(use(1000, 100), use(2000, 200), 100 * MIB, false);

  private static Amounts use(long mebibytes, long processes) {
    return new Amounts(mebibytes * MIB, processes);
  }

  /** The id's letters are the owner, and "idle" has none. */
  private static Seen seen(String id, long mebibytes, long processes) {
    Optional<String> owner = Optional.of(id.replaceAll("\\d", "")).filter(it -> !it.equals("idle"));
    return new Seen(id, owner, use(mebibytes, processes));
  }

  private static Map<String, Fault> judge(long available, Seen... all) {
    return LimitRules.judge(LIMITS, List.of(all), available);
  }

  private static LimitSettings settings(String text) {
    return LimitSettings.of(
        ConfigFactory.parseString("troupe.mapreduce.task.limits { " + text + " }")
            .withFallback(ConfigFactory.parseResources("reference.conf")));
  }

  @Test
  void anAttemptMayReachItsLimitsButNotPassThem() {
    assertThat(judge(PLENTY, seen("ann", 1000, 100), seen("bob", 1000, 100))).isEmpty();
    Map<String, Fault> over = judge(PLENTY, seen("ann", 1001, 9), seen("bob", 9, 101));
    assertThat(over.get("ann").text())
        .isEqualTo(
            "the task uses 1001 MiB of memory; its limit is 1000 MiB, which troupe.mapreduce.task.limits.memory changes");
    assertThat(over.get("bob").text()).contains("101 processes", "is 100", "limits.processes ");
    assertThat(over.values()).allMatch(fault -> fault.kind().isLasting());
  }

  @Test
  void idleJvmsGiveWayFirstAndThenTheUserWithTheMost() {
    Seen[] busy = {seen("ann", 900, 9), seen("bob1", 600, 9), seen("bob2", 601, 9)};
    assertThat(judge(PLENTY, busy[0], busy[1], busy[2], seen("idle", 1, 9)))
        .containsOnlyKeys("idle");
    assertThat(judge(PLENTY, busy)).containsOnlyKeys("bob2");
    assertThat(judge(PLENTY, busy).get("bob2").text()).contains("601 MiB", "2000", "memory-of-all");
    assertThat(judge(PLENTY, seen("ann", 9, 80), seen("bob1", 9, 60), seen("bob2", 9, 61)))
        .containsOnlyKeys("bob2");
  }

  @Test
  void aMachineWithoutMemoryEndsNothingWhileAllAttemptsAreSmall() {
    assertThat(judge(0, seen("ann", 400, 9), seen("idle", 300, 9))).isEmpty();
    assertThat(judge(100 * MIB, seen("bob", 600, 9))).isEmpty();
    assertThat(judge(99 * MIB, seen("ann", 400, 9), seen("bob", 600, 9))).containsOnlyKeys("bob");
  }

  @Test
  void aFullMachineEndsAJobOnlyIfItsOwnerHasFilledIt() {
    assertThat(judge(0, seen("ann1", 450, 9), seen("ann2", 451, 9), seen("bob", 600, 9)))
        .containsOnlyKeys("ann2")
        .allSatisfy((id, fault) -> assertThat(fault.kind().isLasting()).isTrue());
    Limits large = new Limits(use(14_000, 100), use(14_000, 200), 512 * MIB, false);
    assertThat(LimitRules.judge(large, List.of(seen("bob", 600, 9)), 0).get("bob").kind())
        .isEqualTo(Fault.Kind.EXIT);
  }

  @Test
  void whomTheKernelHitsForOthersIsTriedAgain() {
    assertThat(LimitRules.killed(LIMITS, false, use(300, 9), use(1700, 9)).kind().isLasting())
        .isFalse();
    assertThat(LimitRules.killed(LIMITS, false, use(900, 9), use(300, 9)).kind().isLasting())
        .isTrue();
    assertThat(LimitRules.killed(LIMITS, true, use(1, 9), use(1700, 9)).text())
        .contains("more than 1000 MiB");
    assertThat(LimitRules.refused(LIMITS, use(9, 20), use(9, 180)).kind().isLasting()).isFalse();
    assertThat(LimitRules.refused(LIMITS, use(9, 20), use(9, 20)).kind().isLasting()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    // the machine's MiB and processes; for tasks; the largest heap
    "512, 100, 384, 128, 288",
    "1024, 1950, 768, 1461, 576",
    "65536, 32000, 64256, 24000, 64000"
  })
  void byDefaultTasksGetWhatTheMachineCanSpare(
      long memory, long processes, long spareMemory, long spareProcesses, int heap) {
    Limits limits = Limits.of(settings(""), use(memory, processes), 512 * MIB, false);
    assertThat(limits.ofAll()).isEqualTo(use(spareMemory, spareProcesses));
    assertThat(limits.ofOne()).isEqualTo(use(spareMemory, spareProcesses / 2));
    assertThat(limits.heapMegabytes()).isEqualTo(heap);
  }

  @Test
  void whereTheKernelWouldKillTheNodeTooEvenSmallTasksGiveWayInTime() {
    Limits limits = Limits.of(settings(""), use(2048, 1000), 512 * MIB, true);
    assertThat(limits.ofAll().memory()).isEqualTo(1024 * MIB);
    assertThat(limits.dataOfProcess()).hasValue(1152 * MIB);
    List<Seen> small = List.of(seen("ann", 200, 9), seen("bob", 100, 9));
    assertThat(LimitRules.judge(limits, small, 256 * MIB)).isEmpty();
    assertThat(LimitRules.judge(limits, small, 255 * MIB)).containsOnlyKeys("ann");
    assertThat(LimitRules.untilFull(limits, 416 * MIB, 2)).hasMillis(10);
  }

  /** Or the advice in a failure would not help. */
  @Test
  void aRaisedLimitOfOneRaisesThatOfAll() {
    Limits limits =
        Limits.of(settings("memory = 2GiB, processes = 900"), use(1024, 1000), MIB, false);
    assertThat(limits.ofAll()).isEqualTo(use(2048, 900));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory = 512", "processes-of-all = 0", "nice = 20", "cgroups = v2"})
  void aWrongSettingIsNamed(String setting) {
    assertThatThrownBy(() -> settings(setting))
        .hasMessageContaining("limits." + setting.substring(0, setting.indexOf(' ')));
  }
}
