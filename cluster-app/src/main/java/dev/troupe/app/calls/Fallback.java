package dev.troupe.app.calls;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.process.Waits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes a command's own connection over the data lane when it is first needed. */
public final class Fallback<T> {

  /** Long enough for a node that starts again. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Supplier<T> connect;
  private volatile T connection;

  public Fallback(Supplier<T> connect) {
    this.connect = connect;
  }

  /**
   * The connection.
   *
   * @throws CommandFailure if no node answers in time
   */
  public T get() {
    long deadline = System.nanoTime() + LIMIT.toNanos(); // the wait for the lock counts
    synchronized (this) {
      while (connection == null) {
        try {
          connection = connect.get();
        } catch (CommandFailure e) {
          if (e.exitCode() == ExitCode.USAGE
              || e.getCause() instanceof RestoreMark.Closed
              || System.nanoTime() - deadline > 0
              || !Waits.pause(PAUSE)) {
            throw e;
          }
        }
      }
      return connection;
    }
  }

  /** Empty if nobody has needed it. */
  public Optional<T> ifMade() {
    return Optional.ofNullable(connection);
  }
}
