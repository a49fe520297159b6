package dev.troupe.bench.cli;

import dev.troupe.bench.vm.VmBench;
import dev.troupe.bench.vm.VmFigures;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

  @Mixin TurnOptions turns = new TurnOptions(2, 60);

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "1",
      description = "How often the primary's node is killed (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Override
  public Integer call() throws Exception {
    turns.check(reporting, 4);
    reporting.within("--kills", kills, 1, Bounds.MAX_RUNS);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    VmBench.Plan plan = new VmBench.Plan(turns.runs, turns.seconds, turns.warmUp, kills);
    VmFigures figures =
        new VmBench(
                launcher, reporting.data(NAME), reporting.programs(NAME), plan, reporting::progress)
            .run();
    reporting.end(
        NAME,
        figures.table(),
        turns.with(Map.of("kills", kills)),
        figures.summary(),
        figures.samples());
    return 0;
  }
}
