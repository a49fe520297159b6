package dev.troupe.net;

import java.util.Objects;
import org.apache.pekko.annotation.InternalApi;

/**
 * Decides at which of its sender's ticks an unanswered request is sent again: at each of the first
 * eight, then at every second, fourth and eighth. A pause is at most a quarter of the silence
 * before it, and a new receiver is asked at once, so a failover does not wait for the backoff.
 */
@InternalApi
public final class ResendBackoff {
  private static final int LONGEST_PAUSE = 8;
  private static final int SILENCE_PER_PAUSE = 4;

  private Object receiver;
  private long silentTicks;

  /** For a sender that counts the ticks without an answer itself. */
  public static boolean isDueAfter(long silentTicks) {
    long pause = Long.highestOneBit(Math.max(1, silentTicks / SILENCE_PER_PAUSE));
    return silentTicks % Math.min(pause, LONGEST_PAUSE) == 0;
  }

  /** Counts a tick, and says whether to send. */
  public boolean tick() {
    return isDueAfter(++silentTicks);
  }

  /** The same for a receiver that may move, given as any value that changes when it does. */
  public boolean tick(Object currentReceiver) {
    if (!Objects.equals(receiver, currentReceiver)) {
      receiver = currentReceiver;
      reset();
    }
    return tick();
  }

  /** Returns to the shortest pause, because the receiver has answered. */
  public void reset() {
    silentTicks = 0;
  }
}
