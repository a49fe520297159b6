package dev.troupe.bench.launch;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks servers that start or settle, again and again, for at most so long. */
public record Polling(Duration limit, Duration pause) {

  /** Gives what is waited for, once it is there. */
  public interface Probe<T> {
    Optional<T> get() throws IOException, InterruptedException;
  }

  /** Returns the first value. A failure of the probe ends the wait at once. */
  public <T> T first(String otherwise, Probe<T> probe) throws IOException, InterruptedException {
    for (long end = System.nanoTime() + limit.toNanos(); ; Thread.sleep(pause.toMillis())) {
      Optional<T> found = probe.get();
      if (found.isPresent()) {
        return found.get();
      } else if (System.nanoTime() - end > 0) {
        throw new IOException("after " + limit.toSeconds() + " s: " + otherwise);
      }
    }
  }

  /** A condition that may ask servers. */
  public interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  /** As {@link #first}, without a value. */
  public void await(String otherwise, Condition condition)
      throws IOException, InterruptedException {
    first(otherwise, () -> Optional.of(condition.holds()).filter(holds -> holds));
  }

  /**
   * Returns when an attempt has passed.
   *
   * @param servers it gives up as soon as one of them has ended
   * @param attempt fails for as long as the servers are not as wanted, and says how they are
   * @throws IOException with {@code otherwise} and the last failure
   */
  public void until(String otherwise, List<ProcessHandle> servers, Action attempt)
      throws IOException, InterruptedException {
    for (long end = System.nanoTime() + limit.toNanos(); ; Thread.sleep(pause.toMillis())) {
      try {
        attempt.run();
        return;
      } catch (IOException notYet) {
        if (System.nanoTime() - end > 0 || !servers.stream().allMatch(ProcessHandle::isAlive)) {
          throw new IOException(otherwise + ": " + notYet.getMessage(), notYet);
        }
      }
    }
  }
}
