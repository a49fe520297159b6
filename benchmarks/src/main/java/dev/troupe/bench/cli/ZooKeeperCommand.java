package dev.troupe.bench.cli;

import dev.troupe.bench.zookeeper.ZooKeeperBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./troupe bench zookeeper}. */
@Command(
    name = ZooKeeperCommand.NAME,
    description = {
      "Measures the ZooKeeper port beside Apache ZooKeeper.",
      "ZooKeeper's own client writes and reads on both, and their leaders are killed."
    })
final class ZooKeeperCommand extends ReportingCommand {
  static final String NAME = "zookeeper";


  @Option(
      names = "--runs",
      paramLabel = "N",
      defaultValue = "3",
      description = "Runs of each system (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Length of a turn (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "90",
      description = "Warm-up time of each system's JIT compilers (default: ${DEFAULT-VALUE}).")
  private int warmUp;

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "5",
      description = "Kills of each system's leader (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Override
  public Integer call() throws Exception {
    Bounds.check(spec, seconds, warmUp, runs);
    reporting.within("--kills", kills, 0, Bounds.MAX_RUNS);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    ZooKeeperBench.Figures all =
        new ZooKeeperBench(
                launcher,
                reporting.data(NAME),
                runs,
                Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmUp),
                kills,
                reporting::progress)
            .run();
    reporting.end(
        NAME,
        all.tables(),
        Map.of("runs", runs, "seconds", seconds, "warmUp", warmUp, "kills", kills),
        Map.of("loads", all.loads().summary(), "failoverMillis", all.failoverMillis()),
        all.loads().samples());
    return 0;
  }
}
