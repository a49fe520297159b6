package com.example.booking;

import dev.troupe.testkit.sim.SimSeeds;
import dev.troupe.tx.EntitySimulation;
import dev.troupe.tx.EntityStates;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real bookings on simulated nodes. {@code -Dsim.seeds=100} plays more seeds. */
class BookingsSimulationTest {
  static LongStream seeds() {
    return SimSeeds.upTo(1);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachSoldSeatIsPaidOnce(long seed) throws Exception {
    EntitySimulation.of(Bookings::new)
        .operation("book", (app, random) -> app.book("ann", List.of(seat(random), seat(random))))
        .operation("order", BookingsSimulationTest::order)
        .operation("confirm", (app, random) -> app.confirm(seat(random)))
        .operation("refund", (app, random) -> app.refund(seat(random)))
        .invariant("the sold seats are paid", BookingsSimulationTest::arePaid)
        .check(seed);
  }

  static boolean arePaid(EntityStates states) {
    long paid =
        states.of("account", Account.class).values().stream()
            .mapToLong(account -> Account.NEW.balance() - account.balance())
            .sum();
    return paid == Bookings.PRICE * states.of("seat", Seat.class).size();
  }

  private static CompletionStage<Account> order(Bookings app, RandomGenerator random) {
    Duration time = Duration.ofMillis(random.nextInt(1_000));
    return app.order(String.valueOf(random.nextInt(20)), "bob", seat(random), time);
  }

  private static String seat(RandomGenerator random) {
    return "7" + (char) ('A' + random.nextInt(6));
  }
}
