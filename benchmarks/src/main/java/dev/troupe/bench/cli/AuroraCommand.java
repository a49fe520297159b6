package dev.troupe.bench.cli;

import dev.troupe.bench.aurora.AuroraBench;
import dev.troupe.bench.aurora.AuroraBench.Part;
import dev.troupe.bench.aurora.Plan;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./troupe bench aurora}. */
@Command(
    name = AuroraCommand.NAME,
    description = {
      "Measures the SQL database under pgbench, beside PostgreSQL with two standbys.",
      "It also counts bytes, slows a node, kills the writer, and times a repair."
    })
final class AuroraCommand extends ReportingCommand {
  static final String NAME = "aurora";

  @Option(
      names = "--only",
      paramLabel = "PART",
      split = ",",
      description = "Measure only these of load, takeover and repair.")
  private Set<Part> parts;

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "16",
      description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--scale",
      paramLabel = "N",
      defaultValue = "8",
      description = "Branches, each with 100,000 accounts (default: ${DEFAULT-VALUE}).")
  private int scale;

  @Mixin TurnOptions turns = new TurnOptions(4, 60);

  @Option(
      names = "--mebibytes",
      paramLabel = "N",
      defaultValue = "256",
      description =
          "Size of the data at the last takeover; the repair has a quarter (default: ${DEFAULT-VALUE}).")
  private int mebibytes;

  @Override
  public Integer call() throws Exception {
    reporting.within("--clients", clients, 1, 256);
    reporting.within("--scale", scale, 1, 20);
    turns.check(reporting, 0);
    reporting.within("--mebibytes", mebibytes, 8, 65_536);
    Plan plan =
        new Plan(
            Launcher.path(spec),
            reporting.data(NAME),
            clients,
            scale,
            turns.runs,
            turns.seconds,
            turns.warmUp,
            mebibytes,
            reporting::progress);
    reporting.begin();
    AuroraBench.Result all =
        AuroraBench.run(plan, parts == null ? EnumSet.allOf(Part.class) : parts);
    reporting.end(
        NAME,
        all.table(),
        turns.with(Map.of("clients", clients, "scale", scale, "mebibytes", mebibytes)),
        Map.of(
            "works", all.stints().summary(AuroraBench.SYSTEMS), "figures", all.figures().values()),
        all.stints().samples());
    return 0;
  }
}
