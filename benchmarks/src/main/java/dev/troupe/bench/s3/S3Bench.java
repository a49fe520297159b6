package dev.troupe.bench.s3;

import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.gfs.Content;
import dev.troupe.bench.gfs.GfsPlan;
import dev.troupe.bench.gfs.Rounds;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Lets object stores take turns at a plan. All requests go to a store's first server. */
public record S3Bench(GfsPlan plan, Profiler profiler, Consumer<String> progress) {
  /** Fails if servers do not start, a request fails, or an answer is wrong. */
  public Stints run(List<S3System> systems) throws IOException, InterruptedException {
    Rounds rounds = new Rounds(plan, profiler, progress, new Stints());
    Turns.take(
        plan.runs(),
        systems,
        plan.folder(),
        progress,
        (run, system, folder) -> {
          try (Servers servers = new Servers(folder)) {
            turn(run, system, servers, rounds);
          }
        });
    return rounds.stints();
  }

  private void turn(int run, S3System system, Servers servers, Rounds rounds)
      throws IOException, InterruptedException {
    S3Client client = system.start(servers);
    servers.await(client::createBucket);
    servers.await(() -> client.put("first", new Content(1)));
    // The profiler attaches only to JVMs.
    List<ProcessHandle> profiled = system.ours() ? servers.processes : List.of();
    Rounds.Playing playing =
        (name, amounts, measurer) ->
            new S3Round(client, amounts, name + "/", measurer).run(plan.clients());
    rounds.take(run, system, servers.processes, profiled, playing);
  }
}
