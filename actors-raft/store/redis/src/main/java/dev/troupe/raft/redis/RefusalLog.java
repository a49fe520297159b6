package dev.troupe.raft.redis;

import dev.troupe.raft.kv.syntax.Refusals;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts the refusals for a limit, which a library may hide from its program. */
final class RefusalLog {
  private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);

  /** A client that repeats a refused command must not fill the disk. */
  private static final int LINES_PER_MINUTE = 100;

  private static final int LONGEST_TEXT = 400;

  private final AtomicLong refusals;
  private long minuteBegan = System.nanoTime();
  private int lines;

  RefusalLog(AtomicLong refusals) {
    this.refusals = refusals;
  }

  /** Takes any reply that has {@linkplain Refusals#coded its code}, and returns it. */
  byte[] note(byte[] reply, String client) {
    if (reply[0] != '-') {
      return reply;
    }
    String text = Refusals.text(reply);
    if (Stream.of("TOOLARGE ", "OOM ", "BUSY ").anyMatch(text::startsWith)
        || text.endsWith(" is undone)")) {
      log(client, text.substring(0, Math.min(text.length(), LONGEST_TEXT)));
    }
    return reply;
  }

  private synchronized void log(String client, String text) {
    long count = refusals.incrementAndGet();
    long now = System.nanoTime();
    if (now - minuteBegan > TimeUnit.MINUTES.toNanos(1)) {
      minuteBegan = now;
      lines = 0;
    }
    if (lines < LINES_PER_MINUTE) {
      String last = ++lines == LINES_PER_MINUTE ? "; this minute's others are only counted" : "";
      LOG.warn("Refusal {}, to Redis client {}: {}{}", count, client, text, last);
    }
  }
}
