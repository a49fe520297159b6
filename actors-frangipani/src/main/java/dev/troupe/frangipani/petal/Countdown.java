package dev.troupe.frangipani.petal;

import org.apache.pekko.annotation.InternalApi;

/** Runs an action when all parts of some work have ended, and no further ones will begin. */
@InternalApi
public final class Countdown {
  private int open = 1;
  private Runnable action;

  /** Begins a part; the result ends it. */
  public Runnable part() {
    open++;
    return this::end;
  }

  public void whenAllEnded(Runnable then) {
    action = then;
    end();
  }

  private void end() {
    if (--open == 0) {
      action.run();
    }
  }
}
