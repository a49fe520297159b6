package com.example.booking;

import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The state of the Raft actor that knows for whom each seat is held. A timer ends each hold. */
record Holds(Map<String, String> customers) implements Json {

  /** Holds all of the seats or none. It replaces the time of a hold that the customer has. */
  record Hold(String customer, List<String> seats, Duration time)
      implements RaftRequest<Boolean>, Json {}

  record Release(String customer, List<String> seats) implements RaftRequest<Void>, Json {}

  record HolderOf(String seat) implements RaftRequest<String>, Json {}

  static final RaftBehavior<Holds> BEHAVIOR =
      RaftBehavior.of("holds", new Holds(Map.of()))
          .onCommand(Hold.class, Holds::hold)
          .onCommand(Release.class, Holds::release)
          .onQuery(HolderOf.class, Holds::holderOf);

  private RaftEffect<Holds, Boolean> hold(Hold hold) {
    Map<String, String> next = new HashMap<>(customers);
    for (String seat : hold.seats()) {
      if (!next.computeIfAbsent(seat, free -> hold.customer()).equals(hold.customer())) {
        return RaftEffect.of(this, false);
      }
    }
    RaftEffect<Holds, Boolean> effect = RaftEffect.of(new Holds(next), true);
    for (String seat : hold.seats()) {
      Release expiry = new Release(hold.customer(), List.of(seat));
      effect = effect.startSingleTimer(seat, expiry, hold.time());
    }
    return effect;
  }

  private RaftEffect<Holds, Void> release(Release release) {
    List<String> own =
        release.seats().stream()
            .filter(it -> release.customer().equals(customers.get(it)))
            .toList();
    Map<String, String> next = new HashMap<>(customers);
    own.forEach(next::remove);
    RaftEffect<Holds, Void> effect = RaftEffect.of(new Holds(next), null);
    for (String seat : own) {
      effect = effect.cancelTimer(seat);
    }
    return effect;
  }

  private String holderOf(HolderOf query) {
    return customers.getOrDefault(query.seat(), "nobody");
  }
}
