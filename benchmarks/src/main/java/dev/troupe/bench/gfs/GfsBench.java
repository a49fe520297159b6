package dev.troupe.bench.gfs;

import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.result.Measured;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import dev.troupe.bench.work.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Carries out a plan. */
public final class GfsBench {

  private final GfsPlan plan;
  private final List<FileSystems> systems;
  private final Profiler profiler;
  private final Consumer<String> progress;
  private final Stints stints = new Stints();

  /**
   * @param progress is told what has been done, line by line
   */
  public GfsBench(
      GfsPlan plan, List<FileSystems> systems, Profiler profiler, Consumer<String> progress) {
    this.plan = plan;
    this.systems = systems;
    this.profiler = profiler;
    this.progress = progress;
  }

  /**
   * Measures all; once.
   *
   * @throws IOException if servers do not start, or a request fails
   * @throws IllegalStateException if an answer is wrong
   */
  public Stints run() throws IOException, InterruptedException {
    Turns.take(plan.runs(), systems, plan.folder(), progress, this::turn);
    return stints;
  }

  private void turn(int run, FileSystems system, Path folder)
      throws IOException, InterruptedException {
    try (MeasuredFiles files = system.start(folder, Collections.max(plan.clients()))) {
      StopWatch watch = new StopWatch(files.servers());
      long end = System.nanoTime() + plan.warmUp().toNanos();
      for (int round = 1; System.nanoTime() < end; round++) {
        new Round(plan, plan.amounts().smaller(), files, (work, counting) -> watch.time(counting))
            .run("/warm-" + round);
      }
      List<ProcessHandle> processes = new ArrayList<>(files.servers());
      processes.add(ProcessHandle.current());
      new Round(
              plan,
              plan.amounts(),
              files,
              (work, counting) -> {
                Stint stint =
                    profiler.during(work, system.name(), processes, () -> watch.time(counting));
                stints.add(work, system.name(), stint);
                progress.accept(line(run, system, work, stint));
              })
          .run("/measured");
    }
  }

  /** Reports one stint. */
  public static String line(int run, Measured system, Work work, Stint stint) {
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
