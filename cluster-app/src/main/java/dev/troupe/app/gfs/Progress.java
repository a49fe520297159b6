package dev.troupe.app.gfs;

import dev.troupe.app.Screen;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shows the copied bytes and the rate on standard error. A terminal gets a bar. A log gets a line
 * every ten seconds, if the total is known.
 */
public final class Progress implements AutoCloseable {

  /** What is done sooner needs no bar. */
  private static final long QUIET_NANOS = Duration.ofMillis(700).toNanos();

  private static final long INTERVAL_NANOS = Duration.ofMillis(100).toNanos();
  private static final double MEGA = 1e6;

  private final Screen screen;
  private final boolean terminal;
  private final long total;
  private final long beganNanos = System.nanoTime();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong filesDone = new AtomicLong();
  private volatile int files;
  private final AtomicLong shownNanos = new AtomicLong(beganNanos + QUIET_NANOS);

  /**
   * @param total bytes to come; 0 if nobody knows
   */
  public Progress(PrintWriter err, long total) {
    this.terminal = isTerminal();
    this.screen = new Screen(err, terminal, Duration.ofSeconds(10));
    this.total = total;
  }

  /** Whether standard error is a terminal. */
  public static boolean isTerminal() {
    return isTerminal(2);
  }

  /** Whether this file descriptor is a terminal. */
  public static boolean isTerminal(int descriptor) {
    try {
      Path target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor));
      return target.startsWith("/dev/pts") || target.startsWith("/dev/tty");
    } catch (IOException | RuntimeException e) {
      return System.console() != null;
    }
  }

  /** Prints a line that stays, on what is no terminal too. */
  public void note(String text) {
    screen.line(text);
  }

  /** So many more bytes are through. */
  public void add(long bytes) {
    long now = done.addAndGet(bytes);
    long nanos = System.nanoTime();
    long shown = shownNanos.get();
    if ((terminal || total > 0)
        && nanos - shown >= INTERVAL_NANOS
        && shownNanos.compareAndSet(shown, nanos)) {
      screen.progress(total == 0 ? 0 : Math.min(now, total), total, text(now, nanos));
    }
  }

  /**
   * One of so many files is through. The bytes alone would not move while small ones are copied.
   */
  public void addFile(int of) {
    files = of;
    filesDone.incrementAndGet();
    add(0);
  }

  private String text(long now, long nanos) {
    double seconds = (nanos - beganNanos) / 1e9;
    String of = total == 0 ? "" : String.format(Locale.ROOT, " of %,.0f", total / MEGA);
    String count =
        files > 1 ? String.format(Locale.ROOT, ", %,d of %,d files", filesDone.get(), files) : "";
    return String.format(
        Locale.ROOT, "%,.0f%s MB, %,.0f MB/s%s", now / MEGA, of, now / MEGA / seconds, count);
  }

  /** How many bytes are through. */
  public long bytes() {
    return done.get();
  }

  /** Since the beginning. */
  public double seconds() {
    return (System.nanoTime() - beganNanos) / 1e9;
  }

  @Override
  public void close() {
    screen.clear();
  }
}
