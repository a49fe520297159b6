package dev.troupe.bench.launch;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Asks servers that start or settle, again and again, for at most so long. */
public record Polling(Duration limit, Duration pause) {
  /** Fails for as long as the servers are not as wanted, and says how they are. */
  public interface Attempt {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Returns when an attempt has passed.
   *
   * @param servers it gives up as soon as one of them has ended
   * @throws IOException with {@code otherwise} and the last failure
   */
  public void until(String otherwise, List<ProcessHandle> servers, Attempt attempt)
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
