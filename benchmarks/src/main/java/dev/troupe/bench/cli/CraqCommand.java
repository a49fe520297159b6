package dev.troupe.bench.cli;

import dev.troupe.bench.craq.CraqBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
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
      defaultValue = "90",
      description = "Warm-up time for the JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Override
  public Integer call() throws Exception {
    reporting.within("--clients", clients, 1, 256);
    reporting.within("--pipeline", pipeline, 1, CraqBench.MAX_PIPELINE);
    reporting.within("--runs", runs, 1, Bounds.MAX_RUNS);
    reporting.within("--seconds", seconds, 1, 600);
    reporting.within("--warm-up", warmUp, 0, 600);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    CraqBench.Figures all =
        new CraqBench(
                launcher,
                reporting.data(NAME),
                clients,
                pipeline,
                runs,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp),
                reporting::progress)
            .run();
    reporting.end(
        NAME,
        all.stints().table(CraqBench.WORKS, CraqBench.SYSTEMS)
            + "\npause after a kill, in ms: "
            + all.pauseMillis(),
        Map.of(
            "clients",
            clients,
            "pipeline",
            pipeline,
            "runs",
            runs,
            "seconds",
            seconds,
            "warmUp",
            warmUp),
        Map.of("works", all.stints().summary(CraqBench.SYSTEMS), "pauseMillis", all.pauseMillis()),
        all.stints().samples());
    return 0;
  }
}
