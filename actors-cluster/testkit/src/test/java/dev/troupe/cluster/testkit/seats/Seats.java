package dev.troupe.cluster.testkit.seats;

import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftEffect;
import dev.troupe.raft.typed.RaftRequest;
import java.util.HashMap;
import java.util.Map;

public record Seats(Map<String, String> guests) {
  public record Book(String seat, String guest) implements RaftRequest<Boolean> {}

  public record GuestOf(String seat) implements RaftRequest<String> {}

  public static final RaftBehavior<Seats> BEHAVIOR =
      RaftBehavior.of("seats", new Seats(Map.of()))
          .onCommand(Book.class, Seats::book)
          .onQuery(GuestOf.class, (seats, query) -> seats.guests().getOrDefault(query.seat(), ""));

  RaftEffect<Seats, Boolean> book(Book command) {
    Map<String, String> next = new HashMap<>(guests);
    boolean wasFree = next.putIfAbsent(command.seat(), command.guest()) == null;
    return RaftEffect.of(new Seats(next), wasFree);
  }
}
