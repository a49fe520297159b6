package dev.troupe.bench.work;

import dev.troupe.bench.launch.ProcessorTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Takes the time of works, and what all processes use for them. */
public final class StopWatch {

  private static final int DIGITS = 3;

  private final ProcessorTime servers;

  /**
   * @param servers that take part, beside this JVM
   */
  public StopWatch(List<ProcessHandle> servers) {
    this.servers = new ProcessorTime(servers);
  }

  /** A work. */
  public interface Doing {

    /**
     * Does it.
     *
     * @param latencies gets the microseconds of each request, from any thread
     */
    void run(Histogram latencies) throws IOException, InterruptedException;

    /** Does it once, and again until the time is over. Returns how often. */
    default int repeat(long nanos, Histogram latencies) throws IOException, InterruptedException {
      long begin = System.nanoTime();
      int times = 0;
      do {
        run(latencies);
        times++;
      } while (System.nanoTime() - begin < nanos);
      return times;
    }
  }

  /** A work whose amount is known only at its end. */
  public interface Counting {

    /** As {@link Doing#run}, and returns the amount. */
    double run(Histogram latencies) throws IOException, InterruptedException;
  }

  /** Has it done, and returns when it is. */
  public Stint time(double amount, Doing doing) throws IOException, InterruptedException {
    return time(
        latencies -> {
          doing.run(latencies);
          return amount;
        });
  }

  /** Likewise. */
  public Stint time(Counting counting) throws IOException, InterruptedException {
    Histogram latencies = latencies();
    Duration before = servers.used();
    Counts countsBefore = Counts.now();
    Duration ownBefore = ProcessorTime.own(); // last, so that looking at the servers is not in it
    long begin = System.nanoTime();
    double amount = counting.run(latencies);
    Duration time = Duration.ofNanos(System.nanoTime() - begin);
    Duration own = ProcessorTime.own().minus(ownBefore);
    Counts counts = Counts.now().since(countsBefore);
    return Stint.of(amount, time, servers.used().minus(before).plus(own), latencies).with(counts);
  }

  /** An empty one, as works fill it. */
  public static Histogram latencies() {
    return new ConcurrentHistogram(DIGITS);
  }
}
