package dev.troupe.bench.cli;

import dev.troupe.bench.zookeeper.ZooKeeperBench;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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

  @Mixin TurnOptions turns = new TurnOptions(3, 90);

  @Option(
      names = "--kills",
      paramLabel = "N",
      defaultValue = "5",
      description = "Kills of each system's leader (default: ${DEFAULT-VALUE}).")
  private int kills;

  @Override
  public Integer call() throws Exception {
    reporting.checkTimes(turns.seconds, turns.warmUp, turns.runs);
    reporting.within("--kills", kills, 0, Bounds.MAX_RUNS);
    Path launcher = Launcher.path(spec);
    reporting.begin();
    ZooKeeperBench.Figures all =
        new ZooKeeperBench(
                launcher,
                reporting.data(NAME),
                turns.runs,
                Duration.ofSeconds(turns.seconds),
                Duration.ofSeconds(turns.warmUp),
                kills,
                reporting::progress)
            .run();
    reporting.end(
        NAME,
        all.tables(),
        turns.with(Map.of("kills", kills)),
        Map.of("loads", all.loads().summary(), "failoverMillis", all.failoverMillis()),
        all.loads().samples());
    return 0;
  }
}
