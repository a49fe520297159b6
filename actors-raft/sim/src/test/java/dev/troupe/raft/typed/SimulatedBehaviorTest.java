package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.RunSettings;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Other;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SimulatedBehaviorTest {
  private static final RaftBehavior<String> ANY_OF_A_SET =
      RaftBehavior.of("any", "")
          .onCommand(
              Other.class,
              (last, it) ->
                  RaftEffect.of(Set.copyOf(List.of("a", "b" + it.value())).iterator().next(), ""));

  record Bids(SortedSet<Integer> prices) implements Banks.Json {}

  private final AtomicLong clock = new AtomicLong();

  private static StateMachineSimulation simulation(RaftBehavior<?> behavior) {
    return StateMachineSimulation.of(behavior, random -> new Other(random.nextInt(8)))
        .withConfig(Counter.CONFIG + Banks.CONFIG)
        .withSettings(new RunSettings(3, 3, 30, Duration.ZERO, Duration.ofSeconds(3)));
  }

  private static void fails(RaftBehavior<?> behavior, String... message) {
    assertThatThrownBy(() -> simulation(behavior).run(1)).hasMessageContainingAll(message);
  }

  @Test
  void commandsRunOnceAndReadsAreLinearizableUnderFaults() {
    var report =
        StateMachineSimulation.of(
                Counter.OLD,
                random -> random.nextBoolean() ? new Add(random.nextInt(-4, 6)) : Get.INSTANCE)
            .withConfig(Counter.CONFIG)
            .run(2);
    assertThat(report.answered()).isGreaterThan(50);
    assertThat(report.faults()).isPositive();
  }

  @Test
  void reportsHandlersThatReadAClock() {
    fails(
        Counter.OLD.onCommand(
            Other.class, (count, other) -> RaftEffect.of(clock.incrementAndGet() / 3, "ok")),
        "the handler of Other",
        "is not deterministic");
    fails(
        Counter.OLD.onQuery(Other.class, (count, other) -> clock.incrementAndGet()),
        "is not deterministic");
  }

  @Test
  void reportsAHandlerThatDependsOnItsJvm() {
    fails(ANY_OF_A_SET, "the handler of Other", "in one JVM");
  }

  @Test
  void namesTheSerializerThatLosesAComparator() {
    fails(
        RaftBehavior.of("bids", new Bids(new TreeSet<>()))
            .onCommand(
                Other.class,
                (bids, it) ->
                    RaftEffect.of(new Bids(new TreeSet<>(Collections.reverseOrder())), 0)),
        "values survive serialization",
        "its serializer alters it: Bids.prices loses its comparator");
  }

  @Test
  void firesATimerOfAMonthAndReportsThatItsCommandThrows() {
    fails(
        Counter.OLD.onCommand(
            Other.class,
            (count, it) ->
                RaftEffect.of(count, it.value())
                    .startSingleTimer("a", new Add(-1), Duration.ofDays(30))),
        "a timer's command succeeds",
        "below zero");
  }

  @Test
  void comesToRestThoughATimerRepeats() {
    var beating =
        Counter.OLD.onCommand(
            Other.class,
            (count, it) ->
                RaftEffect.of(count, it.value())
                    .startTimerWithFixedDelay("a", new Add(1), Duration.ofMillis(5)));
    assertThat(simulation(beating).run(1).answered()).isGreaterThan(10);
  }

  @Test
  void reportsAStateThatIsChangedInPlace() {
    fails(
        RaftBehavior.of("list", new ArrayList<Object>())
            .onCommand(Other.class, (list, other) -> RaftEffect.of(list, list.add(other.value()))),
        "changed [] in place");
  }

  @Test
  void reportsAReplyWithoutASerializer() {
    fails(
        Counter.OLD.onQuery(Other.class, (count, other) -> new Object()),
        "cannot serialize java.lang.Object");
  }

  @Test
  void equalStatesMayHaveDifferentBytes() {
    var sets =
        RaftBehavior.of("set", Set.<Object>of())
            .onCommand(
                Other.class,
                (set, other) -> {
                  List<Object> all = new ArrayList<>(set);
                  all.add(other.value());
                  Collections.rotate(all, (int) clock.incrementAndGet());
                  Set<Object> next = new LinkedHashSet<>(all);
                  return RaftEffect.of(next, next);
                });
    assertThat(simulation(sets).run(1).answered()).isGreaterThan(10);
  }
}
