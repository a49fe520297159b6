package dev.troupe.raft.typed;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of a command handler: the next state, the reply, and changes of timers. Instances are
 * immutable.
 */
public final class RaftEffect<S, R> {
  private static final int LONGEST_KEY = 1_000;
  private static final Duration LONGEST_DELAY = ChronoUnit.MILLENNIA.getDuration();

  /** Starts a timer, or cancels it if there is no command. */
  record TimerOrder(
      String key, Optional<RaftRequest<?>> command, long delayMillis, boolean repeats) {}

  private record Orders(Orders earlier, TimerOrder last) {}

  private final S state;
  private final R reply;
  private final Orders orders; // null without any; linked, as an effect may have thousands

  private RaftEffect(S state, R reply, Orders orders) {
    this.state = Objects.requireNonNull(state, "the next state is null");
    this.reply = reply;
    this.orders = orders;
  }

  /** Goes on with this state, which may be the old one. The reply may be null. */
  public static <S, R> RaftEffect<S, R> of(S state, R reply) {
    return new RaftEffect<>(state, reply, null);
  }

  /** The state after the command. */
  public S state() {
    return state;
  }

  /** The reply to the caller. */
  public R reply() {
    return reply;
  }

  /**
   * Returns a copy that also has a command run once, when the delay has passed in log time. It
   * replaces a timer of this key. Nobody gets that command's reply.
   *
   * @param key up to 1,000 characters
   * @param command up to 64 KiB when serialized
   * @param delay counts as a millisecond if it is less
   */
  public RaftEffect<S, R> startSingleTimer(String key, RaftRequest<?> command, Duration delay) {
    return with(new TimerOrder(key, Optional.of(command), millis(delay), false));
  }

  /**
   * As {@link #startSingleTimer}, and again that long after each firing. Firings that an outage has
   * missed are not made up for.
   */
  public RaftEffect<S, R> startTimerWithFixedDelay(
      String key, RaftRequest<?> command, Duration delay) {
    if (delay.isNegative() || delay.isZero()) {
      throw new IllegalArgumentException("a timer cannot repeat after " + delay);
    }
    return with(new TimerOrder(key, Optional.of(command), millis(delay), true));
  }

  /** Returns a copy that also ends the timer of this key, if there is one. It never fires again. */
  public RaftEffect<S, R> cancelTimer(String key) {
    return with(new TimerOrder(key, Optional.empty(), 0, false));
  }

  List<TimerOrder> timerOrders() {
    if (orders == null) {
      return List.of();
    }
    List<TimerOrder> all = new ArrayList<>();
    for (Orders rest = orders; rest != null; rest = rest.earlier()) {
      all.add(rest.last());
    }
    Collections.reverse(all);
    return all;
  }

  private RaftEffect<S, R> with(TimerOrder order) {
    if (order.key().length() > LONGEST_KEY) {
      throw new IllegalArgumentException("a timer's key has over " + LONGEST_KEY + " characters");
    }
    return new RaftEffect<>(state, reply, new Orders(orders, order));
  }

  /** Rounds up, so that no timer is early. */
  private static long millis(Duration delay) {
    if (delay.compareTo(LONGEST_DELAY) > 0) {
      throw new IllegalArgumentException("a timer's delay is over 1,000 years: " + delay);
    }
    return delay.isNegative() ? 1 : Math.max(1, delay.plusMillis(1).minusNanos(1).toMillis());
  }
}
