package dev.troupe.bench.cli;

import dev.troupe.bench.vm.VmBench;
import dev.troupe.bench.vm.VmFigures;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./troupe bench vm}. */
@Command(
    name = VmCommand.NAME,
    description = {
      "Measures a guest with and without a backup, beside the native program.",
      "It also kills the primary's node, and times the pauses. Needs Go and wrk."
    })
final class VmCommand extends ReportingCommand {
  static final String NAME = "vm";


  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs of each load (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "2",
      description = "Length of each measurement (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "1",
      description = "How often the primary's node is killed (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Override
  public Integer call() throws Exception {
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 1, 600);
    reporting.within("--warm-up", warmUp, 4, 600);
    reporting.within("--kills", kills, 1, Bounds.MAX_RUNS);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    VmBench.Plan plan = new VmBench.Plan(runs, seconds, warmUp, kills);
    VmFigures figures =
        new VmBench(
                launcher, reporting.data(NAME), reporting.programs(NAME), plan, reporting::progress)
            .run();
    reporting.end(
        NAME,
        figures.table(),
        Map.of("runs", runs, "seconds", seconds, "warmUp", warmUp, "kills", kills),
        figures.summary(),
        figures.samples());
    return 0;
  }
}
