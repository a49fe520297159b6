package dev.troupe.app.gfs;

import dev.troupe.gfs.MasterStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Whether chunks are lost, as each node knows it from the master's node. That node says nothing
 * while all is well.
 */
final class LossAlarm {
  /** How long an alarm lasts that nobody repeats: longer than the masters take to move. */
  private static final Duration LASTS = Duration.ofSeconds(20);

  private final LongSupplier nanos;
  private LostChunks last = LostChunks.NONE;
  private long untilNanos;

  LossAlarm(LongSupplier nanos) {
    this.nanos = nanos;
    this.untilNanos = nanos.getAsLong();
  }

  synchronized void hear(LostChunks lost) {
    last = lost;
    if (lost.chunks() > 0) {
      untilNanos = nanos.getAsLong() + LASTS.toNanos();
    }
  }

  private boolean wasRaisedLately() {
    return nanos.getAsLong() - untilNanos < 0;
  }

  /** What the master's node tells all. A new master's alarm is the old one until it has counted. */
  synchronized Optional<LostChunks> toTell(MasterStatus master) {
    if (master.chunksLost() > 0) {
      return Optional.of(new LostChunks(master.chunksLost(), master.lostFiles()));
    }
    return wasRaisedLately()
        ? Optional.of(master.awaitsReports() ? last : LostChunks.NONE)
        : Optional.empty();
  }

  /** For people; empty if no chunk is lost. */
  synchronized Optional<String> words() {
    if (last.chunks() == 0 || !wasRaisedLately()) {
      return Optional.empty();
    }
    String chunks = last.chunks() == 1 ? "1 chunk is" : last.chunks() + " chunks are";
    return Optional.of(chunks + " lost (" + String.join(", ", last.files()) + ")");
  }
}
