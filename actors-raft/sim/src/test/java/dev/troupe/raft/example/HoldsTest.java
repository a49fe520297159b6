package dev.troupe.raft.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.RunSettings;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.raft.typed.BehaviorScenario;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds of some milliseconds and of ten minutes, under faults. */
class HoldsTest {
  private static final String CONFIG =
      """
      pekko.actor.serialization-bindings {
        "dev.troupe.raft.typed.RaftRequest" = jackson-json
        "dev.troupe.raft.example.Holds" = jackson-json
      }
      """;

  private static final Duration LONG = Duration.ofMinutes(10);
  private static final RunSettings SETTINGS =
      new RunSettings(3, 3, 40, Duration.ofSeconds(8), Duration.ofSeconds(3));

  /** A throw at a firing fails the run: the timer is early, cancelled, or has fired before. */
  private static final RaftBehavior<Holds> STRICT =
      RaftBehavior.of("holds", new Holds(Map.of()))
          .onTimedCommand(Holds.Hold.class, (holds, it, now) -> timely(holds, now).hold(it, now))
          .onTimedCommand(Holds.Pay.class, (holds, it, now) -> timely(holds, now).pay(it))
          .onTimedCommand(Holds.Expire.class, HoldsTest::expireIfDue)
          .onQuery(Holds.GuestOf.class, (holds, it) -> "" + holds.seats().get(it.seat()));

  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  /** Marks the state for the invariant if a command has overtaken a timer. */
  private static Holds timely(Holds holds, Instant now) {
    boolean overdue =
        holds.seats().values().stream()
            .flatMap(seat -> seat.heldUntil().stream())
            .anyMatch(until -> !until.isAfter(now));
    return overdue ? holds.hold(new Holds.Hold("overdue", "", LONG), now).state() : holds;
  }

  private static RaftEffect<Holds, Void> expireIfDue(Holds holds, Holds.Expire it, Instant now) {
    assertThat(holds.seats().get(it.seat()).heldUntil().orElseThrow()).isBeforeOrEqualTo(now);
    return holds.expire(it);
  }

  private static RaftRequest<?> request(RandomGenerator random) {
    int number = random.nextInt(12);
    String seat = "A" + number;
    String guest = "g" + random.nextInt(3);
    return switch (random.nextInt(8)) {
      case 0 -> new Holds.Hold("B" + number % 2, guest, LONG);
      case 1, 2 -> new Holds.Pay("A" + number % 4, guest);
      case 3 -> new Holds.GuestOf(seat);
      default -> new Holds.Hold(seat, guest, Duration.ofMillis(random.nextInt(1, 1_500)));
    };
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachHoldExpiresOnceAndInTimeUnlessItIsPaid(long seed) {
    var scenario =
        BehaviorScenario.of(seed % 4 == 0 ? Holds.BEHAVIOR : STRICT, HoldsTest::request)
            .invariant("no timer is overtaken", holds -> !holds.seats().containsKey("overdue"))
            .replies("holds expire", Holds.Expire.class, all -> !all.isEmpty());
    var simulation = StateMachineSimulation.of(scenario).withConfig(CONFIG).withSettings(SETTINGS);
    assertThat(simulation.run(seed).answered()).isPositive();
  }
}
