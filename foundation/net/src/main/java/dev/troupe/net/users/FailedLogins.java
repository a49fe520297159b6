package dev.troupe.net.users;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts each host's recent failed logins. */
final class FailedLogins {
  private static final int MAX_HOSTS = 4096;
  private static final Duration FORGET = Duration.ofMinutes(1);
  private static final Duration FIRST_DELAY = Duration.ofMillis(100);
  private static final int MAX_STEPS = 20;

  /** Failures with less than a minute between them. */
  record Streak(long count, long lastNanos) {
    Duration delay() {
      return FIRST_DELAY.multipliedBy(Math.min(count, MAX_STEPS));
    }

    /** A flood must not push everything else out of the log. */
    boolean isLogged() {
      return count <= MAX_STEPS || Long.bitCount(count) == 1;
    }
  }

  private final Map<String, Streak> streaks = new LinkedHashMap<>();

  synchronized Streak add(String host, long nanos) {
    Streak before = streaks.remove(host);
    boolean goesOn = before != null && nanos - before.lastNanos() < FORGET.toNanos();
    Streak streak = new Streak(goesOn ? before.count() + 1 : 1, nanos);
    streaks.put(host, streak);
    if (streaks.size() > MAX_HOSTS) {
      streaks.remove(streaks.keySet().iterator().next());
    }
    return streak;
  }
}
