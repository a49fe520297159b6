package dev.troupe.frangipani.petal;

import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/** {@code troupe.frangipani.petal}; {@code reference.conf} explains each value. */
public record PetalSettings(
    int copies,
    int leastCopies,
    int partitions,
    Duration heartbeat,
    Duration downAfter,
    Duration replaceAfter,
    long keptFree,
    String journalPlugin,
    String snapshotPlugin,
    Duration scrubPeriod) {

  /** Below this a server takes no write at all: its index must still be able to grow. */
  @InternalApi
  public long lastReserve() {
    return keptFree / 4;
  }

  /** Below this a server gets no copies, so that there is still space to delete. */
  @InternalApi
  public long copyReserve() {
    return keptFree / 2;
  }

  @InternalApi
  public long ticks(Duration time) {
    return time.toNanos() / heartbeat.toNanos();
  }
}
