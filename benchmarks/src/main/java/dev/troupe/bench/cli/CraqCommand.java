package dev.troupe.bench.cli;

import dev.troupe.bench.craq.CraqBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./troupe bench craq}. */
@Command(
    name = CraqCommand.NAME,
    description = {
      "Measures the chains beside memcached and the Raft store.",
      "It also kills a node in each run, and times the pause of the writes."
    })
final class CraqCommand extends ReportingCommand {
  static final String NAME = "craq";

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "64",
      description = "Concurrent clients (default: ${DEFAULT-VALUE}).")
  private int clients;

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      defaultValue = "1",
      description = "Requests that a client sends at once (default: ${DEFAULT-VALUE}).")
  private int pipeline;

  @Mixin TurnOptions turns = new TurnOptions(4, 90);

  @Override
  public Integer call() throws Exception {
    reporting.within("--clients", clients, 1, 256);
    reporting.within("--pipeline", pipeline, 1, CraqBench.MAX_PIPELINE);
    turns.check(reporting, 0);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    CraqBench.Figures all =
        new CraqBench(
                launcher,
                reporting.data(NAME),
                clients,
                pipeline,
                turns.runs,
                Duration.ofSeconds(turns.seconds),
                Duration.ofSeconds(turns.warmUp),
                reporting::progress)
            .run();
    reporting.end(
        NAME,
        all.stints().table(CraqBench.WORKS, CraqBench.SYSTEMS)
            + "\npause after a kill, in ms: "
            + all.pauseMillis(),
        turns.with(Map.of("clients", clients, "pipeline", pipeline)),
        Map.of("works", all.stints().summary(CraqBench.SYSTEMS), "pauseMillis", all.pauseMillis()),
        all.stints().samples());
    return 0;
  }
}
