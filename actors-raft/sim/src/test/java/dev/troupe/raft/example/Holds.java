package dev.troupe.raft.example;

import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A seat booking in which a seat is held for a while, and then is paid or free again. */
public record Holds(Map<String, Seat> seats) {
  /** A seat that is paid has no deadline. */
  public record Seat(String guest, Optional<Instant> heldUntil) {}

  public record Hold(String seat, String guest, Duration time) implements RaftRequest<Boolean> {}

  public record Pay(String seat, String guest) implements RaftRequest<Boolean> {}

  public record Expire(String seat) implements RaftRequest<Void> {}

  public record GuestOf(String seat) implements RaftRequest<String> {}

  public static final RaftBehavior<Holds> BEHAVIOR =
      RaftBehavior.of("holds", new Holds(Map.of()))
          .onTimedCommand(Hold.class, Holds::hold)
          .onCommand(Pay.class, Holds::pay)
          .onCommand(Expire.class, Holds::expire)
          .onQuery(GuestOf.class, (holds, query) -> holds.guestOf(query.seat()));

  RaftEffect<Holds, Boolean> hold(Hold hold, Instant now) {
    if (seats.containsKey(hold.seat())) {
      return RaftEffect.of(this, false);
    }
    Seat held = new Seat(hold.guest(), Optional.of(now.plus(hold.time())));
    return RaftEffect.of(with(hold.seat(), held), true)
        .startSingleTimer(hold.seat(), new Expire(hold.seat()), hold.time());
  }

  RaftEffect<Holds, Boolean> pay(Pay pay) {
    if (!guestOf(pay.seat()).equals(pay.guest())) {
      return RaftEffect.of(this, false);
    }
    Seat paid = new Seat(pay.guest(), Optional.empty());
    return RaftEffect.of(with(pay.seat(), paid), true).cancelTimer(pay.seat());
  }

  RaftEffect<Holds, Void> expire(Expire expire) {
    Map<String, Seat> next = new HashMap<>(seats);
    next.remove(expire.seat());
    return RaftEffect.of(new Holds(next), null);
  }

  private String guestOf(String seat) {
    return seats.containsKey(seat) ? seats.get(seat).guest() : "";
  }

  private Holds with(String name, Seat seat) {
    Map<String, Seat> next = new HashMap<>(seats);
    next.put(name, seat);
    return new Holds(next);
  }
}
