package dev.troupe.bench.s3;

import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.gfs.Content;
import dev.troupe.bench.gfs.GfsBench;
import dev.troupe.bench.gfs.GfsPlan;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.work.Stint;
import dev.troupe.bench.work.Stints;
import dev.troupe.bench.work.StopWatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Lets object stores take turns at a plan. All requests go to a store's first server. */
public record S3Bench(GfsPlan plan, Profiler profiler, Consumer<String> progress) {
  /** Fails if servers do not start, a request fails, or an answer is wrong. */
  public Stints run(List<S3System> systems) throws IOException, InterruptedException {
    Stints stints = new Stints();
    Turns.take(
        plan.runs(),
        systems,
        plan.folder(),
        progress,
        (run, system, folder) -> {
          try (Servers servers = new Servers(folder)) {
            turn(run, system, servers, stints);
          }
        });
    return stints;
  }

  private void turn(int run, S3System system, Servers servers, Stints stints)
      throws IOException, InterruptedException {
    S3Client client = system.start(servers);
    servers.await(client::createBucket);
    servers.await(() -> client.put("first", new Content(1)));
    StopWatch watch = new StopWatch(servers.processes);
    long end = System.nanoTime() + plan.warmUp().toNanos();
    for (int round = 1; System.nanoTime() < end; round++) {
      new S3Round(
              client,
              plan.amounts().smaller(),
              "warm-" + round + "/",
              (work, counting) -> watch.time(counting))
          .run(plan.clients());
    }
    // The profiler attaches only to JVMs.
    List<ProcessHandle> profiled = new ArrayList<>(system.ours() ? servers.processes : List.of());
    profiled.add(ProcessHandle.current());
    S3Round.Measurer measurer =
        (work, counting) -> {
          Stint stint = profiler.during(work, system.name(), profiled, () -> watch.time(counting));
          stints.add(work, system.name(), stint);
          progress.accept(GfsBench.line(run, system, work, stint));
        };
    new S3Round(client, plan.amounts(), "measured/", measurer).run(plan.clients());
  }
}
