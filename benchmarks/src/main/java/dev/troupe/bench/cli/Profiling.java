package dev.troupe.bench.cli;

import dev.troupe.bench.profile.AsyncProfiler;
import dev.troupe.bench.profile.Profiler;
import java.io.IOException;
import picocli.CommandLine.Option;

/**
 * The option for profiles. A sample counts by its thread and its innermost frames, so engine code
 * that is inlined into the user's may count as the user's. JVMs that start during a work are left
 * out, as is up to a quarter of a second of one that ends.
 */
final class Profiling {
  @Option(
      names = "--profile",
      description = "Also show where the processor time goes. That slows the works down.")
  private boolean wanted;

  Profiler profiler(String benchmark, Reporting reporting)
      throws IOException, InterruptedException {
    return wanted
        ? AsyncProfiler.prepare(
            reporting.programs("profiler"), reporting.profiles(benchmark), reporting::progress)
        : Profiler.NONE;
  }
}
