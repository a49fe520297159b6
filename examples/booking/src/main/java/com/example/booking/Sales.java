package com.example.booking;

import com.example.booking.Holds.Hold;
import com.example.booking.Holds.HolderOf;
import com.example.booking.Holds.Release;
import dev.troupe.cluster.ClusterRaft;
import dev.troupe.raft.typed.RaftRef;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Puts holds in front of the bookings, so that a held seat is sold only to its customer. */
final class Sales {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Longer than troupe.tx.time-limit. If this node dies, the timer frees the seats. */
  private static final Duration WHILE_BOOKING = Duration.ofMinutes(2);

  private final Bookings bookings;
  private final RaftRef holds;

  /** Every node calls this at its start. */
  Sales(ActorSystem<?> system, Bookings bookings) {
    this.bookings = bookings;
    holds = ClusterRaft.get(system).init(Holds.BEHAVIOR);
  }

  /** It looks at the seat once it has the hold, because no other booking can begin then. */
  CompletionStage<String> hold(String customer, String seat, Duration time) {
    return take(customer, List.of(seat), time)
        .thenCompose(held -> bookings.seat(seat))
        .thenApply(state -> state.after(new Seat.Reservation(customer)))
        .thenApply(free -> "held")
        .exceptionallyCompose(
            failure ->
                release(customer, List.of(seat))
                    .thenCompose(released -> CompletableFuture.failedStage(failure)));
  }

  /** Ends the customer's holds on these seats, whether or not the booking succeeds. */
  CompletionStage<Account> book(String customer, List<String> seats) {
    return whileHeld(customer, seats, () -> bookings.book(customer, seats));
  }

  /** Likewise for an order. */
  CompletionStage<Account> order(String number, String customer, String seat, Duration time) {
    return whileHeld(customer, List.of(seat), () -> bookings.order(number, customer, seat, time));
  }

  private CompletionStage<Account> whileHeld(
      String customer, List<String> seats, Supplier<CompletionStage<Account>> book) {
    return take(customer, seats, WHILE_BOOKING)
        .thenCompose(
            held -> {
              CompletionStage<Account> booking = book.get();
              return booking
                  .exceptionally(failure -> null)
                  .thenCompose(ended -> release(customer, seats))
                  .thenCompose(released -> booking);
            });
  }

  CompletionStage<String> holderOf(String seat) {
    return holds.ask(new HolderOf(seat), TIMEOUT);
  }

  private CompletionStage<Void> take(String customer, List<String> seats, Duration time) {
    return holds
        .ask(new Hold(customer, seats, time), TIMEOUT)
        .thenAccept(
            held -> {
              if (!held) {
                throw new IllegalStateException("a seat is held for somebody else");
              }
            });
  }

  /** A release that fails is left to the timer. */
  private CompletionStage<Void> release(String customer, List<String> seats) {
    return holds.ask(new Release(customer, seats), TIMEOUT).exceptionally(failure -> null);
  }
}
