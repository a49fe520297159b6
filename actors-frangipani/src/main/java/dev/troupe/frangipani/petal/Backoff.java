package dev.troupe.frangipani.petal;

import org.apache.pekko.annotation.InternalApi;

/**
 * When to repeat a message: ever more rarely, so that a slow disk is not sent the same blocks
 * without end.
 */
@InternalApi
public final class Backoff {
  private int ticks;
  private int answeredAt;

  /** To be asked at each tick. */
  public boolean isDue() {
    ticks++;
    return ticks == 2 || ticks == 4 || ticks % 8 == 0;
  }

  /** The answer was a refusal, so the message is still repeated. */
  void onAnswer() {
    answeredAt = ticks;
  }

  public int unansweredTicks() {
    return ticks - answeredAt;
  }
}
