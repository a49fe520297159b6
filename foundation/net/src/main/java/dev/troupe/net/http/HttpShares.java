package dev.troupe.net.http;

import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * The users' shares of an {@link HttpPort}. Clients such as Spark open more connections than the
 * port has, and expect to wait. So a request beyond its user's share waits while her other
 * connections keep ending, which also lets other users' connections in. If hers stand still, it is
 * refused: her waiting requests would fill the reserve.
 */
final class HttpShares {
  private static final Duration STANDSTILL = Duration.ofSeconds(2);
  private static final Duration CHECK_AGAIN = Duration.ofMillis(50);

  private final Map<String, Long> lastMoveNanos = new ConcurrentHashMap<>();
  private final ActorSystem<?> system;
  private final Shares shares;
  private final Duration longestWait;

  HttpShares(ActorSystem<?> system, Shares shares, Duration longestWait) {
    this.system = system;
    this.shares = shares;
    this.longestWait = longestWait;
  }

  Shares.Holding open() {
    return shares.open();
  }

  /** Completes with the reason if the connection gets no place. */
  CompletionStage<Optional<String>> take(Shares.Holding place, Optional<Login> user) {
    return take(place, user, System.nanoTime());
  }

  private CompletionStage<Optional<String>> take(
      Shares.Holding place, Optional<Login> user, long sinceNanos) {
    Optional<String> refusal = place.hold(user, 1);
    long now = System.nanoTime();
    if (refusal.isEmpty()) {
      user.ifPresent(it -> lastMoveNanos.put(it.name(), now));
    } else if (now - sinceNanos < longestWait.toNanos() && isMoving(user, now)) {
      return Patterns.after(CHECK_AGAIN, system, () -> take(place, user, sinceNanos));
    }
    return CompletableFuture.completedFuture(refusal);
  }

  /** At her share, a user gets a place only when another of hers has ended. */
  private boolean isMoving(Optional<Login> user, long now) {
    return user.map(it -> lastMoveNanos.get(it.name()))
        .filter(last -> now - last < STANDSTILL.toNanos())
        .isPresent();
  }
}
