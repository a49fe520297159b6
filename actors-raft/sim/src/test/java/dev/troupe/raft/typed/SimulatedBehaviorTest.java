package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.RunSettings;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Other;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;

class SimulatedBehaviorTest {
  private static final RaftBehavior<String> ANY_OF_A_SET =
      RaftBehavior.of("any", "")
          .onCommand(
              Other.class,
              (last, it) ->
                  RaftEffect.of(Set.copyOf(List.of("a", "b" + it.value())).iterator().next(), ""));

  private static final Clock RUNNING = Clock.systemUTC();
  private static final Random SHARED = new Random(1);

  /** No result depends on what it calls, so only the call can show. */
  @SuppressWarnings({"JavaUtilDate", "JavaTimeDefaultTimeZone"})
  private static final RaftBehavior<Long> CALLING =
      Counter.OLD.onCommand(
          Other.class,
          (count, it) -> {
            Object unused =
                switch (it.value().toString()) {
                  case "LocalDate.now()" -> LocalDate.now();
                  case "Year.now()" -> Year.now(RUNNING);
                  case "Clock.millis()" -> RUNNING.millis();
                  case "Instant.now()" -> Optional.<Instant>empty().orElseGet(Instant::now);
                  case "System.nanoTime()" -> System.nanoTime();
                  case "new Date()" -> new Date();
                  case "Calendar.getInstance()" -> Calendar.getInstance();
                  case "Math.random()" -> Math.random();
                  case "UUID.randomUUID()" -> UUID.randomUUID();
                  case "new SecureRandom()" -> new SecureRandom();
                  case "ThreadLocalRandom.current()" -> ThreadLocalRandom.current();
                  case "Random.nextInt()" -> SHARED.nextInt();
                  default ->
                      LocalDate.now(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
                          .plusDays(new Random(count).nextInt(9));
                };
            return RaftEffect.of(count + 1, "ok");
          });

  record Bids(SortedSet<Integer> prices) implements Banks.Json {}

  private final AtomicLong clock = new AtomicLong();

  private static StateMachineSimulation simulation(RaftBehavior<?> behavior) {
    return simulation(behavior, random -> random.nextInt(8));
  }

  private static StateMachineSimulation simulation(
      RaftBehavior<?> behavior, Function<RandomGenerator, ?> values) {
    return StateMachineSimulation.of(behavior, random -> new Other(values.apply(random)))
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
  void namesTheCallOfAClockOrOfChanceThoughItsResultStaysTheSame() {
    assertThatThrownBy(() -> simulation(CALLING, random -> "LocalDate.now()").run(1))
        .hasMessageContainingAll("calls LocalDate.now() at", "SimulatedBehaviorTest.java");
    assertThat(simulation(CALLING).run(1).answered()).isGreaterThan(10);
  }

  @Test
  void knowsTheClocksAndSourcesOfChanceOfTheJdk() throws IOException {
    List<String> calls =
        List.of(
            "Year.now()",
            "Clock.millis()",
            "Instant.now()",
            "System.nanoTime()",
            "new Date()",
            "Calendar.getInstance()",
            "Math.random()",
            "UUID.randomUUID()",
            "new SecureRandom()",
            "ThreadLocalRandom.current()",
            "Random.nextInt()");
    ActorSystem system = SimulatedScenario.serializers(ConfigFactory.parseString(Counter.CONFIG));
    try {
      Requests requests = new Requests(CALLING, new PekkoCodec(system));
      var steps =
          calls.stream().map(it -> new Replay.Step(requests.encode(new Other(it)), 0)).toList();
      Replay replay = Replay.of(CALLING, Counter.CONFIG, steps).orElseThrow();
      assertThat(OtherJvm.run(replay, !OtherJvm.iteratesForwards()))
          .map(result -> result.impurity().replaceFirst(" at .*", ""))
          .isEqualTo(calls);
    } finally {
      system.terminate();
    }
  }

  @Test
  void reportsAHandlerThatDependsOnItsJvm() {
    fails(ANY_OF_A_SET, "the handler of Other", "in one JVM");
  }

  @Test
  void theSerializersOfTheSecondJvmStartThoughTheirLoggerIsLate() {
    ActorSystem system =
        SimulatedScenario.serializers(
            ConfigFactory.parseString("pekko.logger-startup-timeout = 1 ns"));
    try {
      assertThat(system.settings().LoggerStartTimeout().duration().toMinutes()).isPositive();
    } finally {
      system.terminate();
    }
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
