package dev.troupe.bench.cli;

import dev.troupe.bench.profile.AsyncProfiler;
import dev.troupe.bench.profile.Profiler;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The option for profiles. */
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
