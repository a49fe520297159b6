package dev.troupe.bench.gfs;

import dev.troupe.bench.drive.Turns;
import dev.troupe.bench.profile.Profiler;
import dev.troupe.bench.work.Stints;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Carries out a plan.
 *
 * @param progress is told what has been done, line by line
 */
public record GfsBench(
    GfsPlan plan, List<FileSystems> systems, Profiler profiler, Consumer<String> progress) {

  /**
   * Measures all; once.
   *
   * @throws IOException if servers do not start, or a request fails
   * @throws IllegalStateException if an answer is wrong
   */
  public Stints run() throws IOException, InterruptedException {
    Rounds rounds = new Rounds(plan, profiler, progress, new Stints());
    Turns.take(
        plan.runs(),
        systems,
        plan.folder(),
        progress,
        (run, system, folder) -> {
          try (MeasuredFiles files = system.start(folder, Collections.max(plan.clients()))) {
            Rounds.Playing playing =
                (name, amounts, measurer) ->
                    new Round(plan, amounts, files, measurer).run("/" + name);
            rounds.take(run, system, files.servers(), files.servers(), playing);
          }
        });
    return rounds.stints();
  }
}
