package dev.troupe.raft;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Whether all calls of a growing list have ended. It is asked at each step, so it goes on at the
 * first call that had not.
 */
final class AllEnded<C> implements BooleanSupplier {
  private final List<C> calls;
  private final Predicate<C> hasEnded;
  private int ended;

  /**
   * @param hasEnded stays true of a call
   */
  AllEnded(List<C> calls, Predicate<C> hasEnded) {
    this.calls = calls;
    this.hasEnded = hasEnded;
  }

  @Override
  public boolean getAsBoolean() {
    while (ended < calls.size() && hasEnded.test(calls.get(ended))) {
      ended++;
    }
    return ended == calls.size();
  }
}
