package dev.troupe.app.options;

import dev.troupe.app.Screen;
import dev.troupe.app.gfs.Progress;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Shows on standard error how far work of unknown length is. */
public final class Counting implements AutoCloseable {
  private static final long INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

  private final Screen screen;
  private final String what;
  private long added;
  private volatile long shownNanos = System.nanoTime();

  public Counting(PrintWriter err, String what) {
    this.screen = new Screen(err, Progress.isTerminal(), Duration.ofSeconds(10));
    this.what = what;
  }

  public void addOne() {
    show(++added);
  }

  public void show(long count) {
    long now = System.nanoTime();
    if (now - shownNanos >= INTERVAL_NANOS) {
      shownNanos = now;
      screen.progress(0, 0, String.format(Locale.ROOT, "%,d %s", count, what));
    }
  }

  @Override
  public void close() {
    screen.clear();
  }
}
