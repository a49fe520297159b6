package com.example.booking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.tx.TxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes in the test's JVM. */
@Timeout(180)
class BookingsTest {
  private static final int SEATS = 60;

  @RegisterExtension final TroupeCluster cluster = TroupeCluster.ofVoters(3).with(Bookings::new);

  @Test
  void noBookingIsHalfDoneAfterTheCoordinatorsNodeHasCrashed() {
    String doomed = cluster.mastersNode();
    Bookings bookings = cluster.on(doomed.equals("n1") ? "n2" : "n1", Bookings::new);

    // Each customer wants two seats, and each neighbour wants one of them too.
    List<CompletableFuture<Account>> results = new ArrayList<>();
    for (int i = 0; i < SEATS; i++) {
      results.add(bookings.book("customer-" + i, seatsOf(i)).toCompletableFuture());
    }
    await(results.get(0).exceptionally(refused -> null));
    cluster.crash(doomed);
    cluster.restart(doomed);

    Map<String, Seat> sold = new HashMap<>();
    for (int i = 0; i < SEATS; i++) {
      String customer = "customer-" + i;
      boolean booked = isBooked(results.get(i));
      long paid = Account.NEW.balance() - await(bookings.account(customer)).balance();
      assertEquals(booked ? 2 * Bookings.PRICE : 0, paid, customer);
      if (booked) {
        seatsOf(i).forEach(seat -> assertEquals(null, sold.put(seat, new Seat(customer)), seat));
      }
    }
    for (int i = 0; i < SEATS; i++) {
      String seat = seatsOf(i).get(0);
      assertEquals(sold.getOrDefault(seat, Seat.FREE), await(bookings.seat(seat)), seat);
    }
    assertTrue(sold.size() >= 2 * SEATS / 3, "no two seats side by side stay free");
  }

  private static List<String> seatsOf(int customer) {
    return List.of("seat-" + customer, "seat-" + (customer + 1) % SEATS);
  }

  /** The crash fails no booking: only a seat that is taken does. */
  private static boolean isBooked(CompletionStage<Account> result) {
    try {
      await(result);
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof TxException why && why.reason() == TxException.Reason.REFUSED) {
        return false;
      }
      throw e;
    }
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
