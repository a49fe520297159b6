package dev.troupe.testkit.sim;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * A system that is played in whole runs, each decided by a seed. Runs are played on the caller's
 * thread, one at a time.
 *
 * @param <R> what it tells of a run that was well
 */
public interface Simulation<R> {

  /**
   * Plays a run.
   *
   * @throws SimFailure if something is wrong, with all that is needed to look at it again
   */
  R run(long seed);

  /** The same, with each line of the trace handed to the listener. */
  Simulation<R> tracedTo(Consumer<String> listener);

  /**
   * Plays a run and, if something is wrong, plays it again with ever fewer of its events.
   *
   * @param maxRuns how often it is played at most; 0 to shrink nothing
   * @param maxTime how long it is played at most, of real time
   * @param onPlay called before each time that it is played
   * @throws ShrunkFailure with the few events that are enough
   */
  default R runAndShrink(long seed, int maxRuns, Duration maxTime, Runnable onPlay)
      throws Exception {
    AtomicReference<R> report = new AtomicReference<>();
    new Shrinker(maxRuns, maxTime)
        .play(
            () -> {
              onPlay.run();
              report.set(run(seed));
            });
    return report.get();
  }

  /**
   * Plays a run with some of its events only.
   *
   * @param keep which ones, as a {@link ShrunkFailure} names them
   * @throws IllegalArgumentException if that cannot be read, see {@link Shrinker#checkKeep}
   * @throws SimFailure if something is wrong
   */
  default R runOnly(long seed, String keep) throws Exception {
    AtomicReference<R> report = new AtomicReference<>();
    Shrinker.playOnly(keep, () -> report.set(run(seed)));
    return report.get();
  }
}
