package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.chunkserver.Input.Timer;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Ticks while a chunkserver has work under way, and otherwise only for its heartbeats. */
final class Ticker {

  private static final Duration TICK = Duration.ofMillis(100);

  private final TimerScheduler<Input> timers;
  private boolean resting;

  Ticker(TimerScheduler<Input> timers) {
    this.timers = timers;
    timers.startTimerWithFixedDelay(Timer.TICK, TICK);
  }

  /** Leaves out the ticks of this time. */
  void restFor(Duration time) {
    if (time.compareTo(TICK) > 0) {
      resting = true;
      timers.startTimerWithFixedDelay(Timer.TICK, Timer.TICK, time, TICK);
    }
  }

  void onTick() {
    resting = false;
  }

  void onWork() {
    if (resting) {
      resting = false;
      timers.startTimerWithFixedDelay(Timer.TICK, TICK);
    }
  }
}
