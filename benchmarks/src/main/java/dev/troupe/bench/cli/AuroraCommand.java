package dev.troupe.bench.cli;

import dev.troupe.bench.aurora.AuroraBench;
import dev.troupe.bench.aurora.AuroraBench.Part;
import dev.troupe.bench.aurora.Plan;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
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

  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs of each system (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "4",
      description = "Length of each measurement (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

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
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 1, 600);
    reporting.within("--warm-up", warmUp, 0, 600);
    reporting.within("--mebibytes", mebibytes, 8, 65_536);
    Plan plan =
        new Plan(
            Launcher.path(spec),
            reporting.data(NAME),
            clients,
            scale,
            runs,
            seconds,
            warmUp,
            mebibytes,
            reporting::progress);
    reporting.begin();
    AuroraBench.Result all =
        AuroraBench.run(plan, parts == null ? EnumSet.allOf(Part.class) : parts);
    reporting.end(
        NAME,
        all.table(),
        Map.of(
            "clients",
            clients,
            "scale",
            scale,
            "runs",
            runs,
            "seconds",
            seconds,
            "warmUp",
            warmUp,
            "mebibytes",
            mebibytes),
        Map.of(
            "works", all.stints().summary(AuroraBench.SYSTEMS), "figures", all.figures().values()),
        all.stints().samples());
    return 0;
  }
}
