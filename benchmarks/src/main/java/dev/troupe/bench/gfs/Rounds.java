package dev.troupe.bench.gfs;

import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.result.Measured;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * The rounds of a plan's works in each turn of a file system or an object store.
 *
 * @param stints gets what is measured
 */
public record Rounds(GfsPlan plan, Profiler profiler, Consumer<String> progress, Stints stints) {

  /** Has a work done, and takes its figures. */
  public interface Measurer {
    void measure(Work work, StopWatch.Counting counting) throws IOException, InterruptedException;
  }

  /** Does each work once, on files or objects that have this name in theirs. */
  public interface Playing {
    void round(String name, GfsPlan.Amounts amounts, Measurer measurer)
        throws IOException, InterruptedException;
  }

  /**
   * Warms a system up with small rounds, and measures a whole one.
   *
   * @param profiled those of the servers that the profiler watches, beside this JVM
   */
  public void take(
      int run,
      Measured system,
      List<ProcessHandle> servers,
      List<ProcessHandle> profiled,
      Playing playing)
      throws IOException, InterruptedException {
    StopWatch watch = new StopWatch(servers);
    long end = System.nanoTime() + plan.warmUp().toNanos();
    for (int round = 1; System.nanoTime() < end; round++) {
      playing.round(
          "warm-" + round, plan.amounts().smaller(), (work, counting) -> watch.time(counting));
    }
    List<ProcessHandle> jvms = new ArrayList<>(profiled);
    jvms.add(ProcessHandle.current());
    playing.round(
        "measured",
        plan.amounts(),
        (work, counting) -> {
          Stint stint = profiler.during(work, system.name(), jvms, () -> watch.time(counting));
          stints.add(work, system.name(), stint);
          progress.accept(line(run, system, work, stint));
        });
  }

  private static String line(int run, Measured system, Work work, Stint stint) {
    return String.format(
        Locale.ROOT,
        "run %d, %s, %s: %,.0f %s/s",
        run,
        system.name(),
        work.name(),
        stint.perSecond(),
        work.unit());
  }
}
