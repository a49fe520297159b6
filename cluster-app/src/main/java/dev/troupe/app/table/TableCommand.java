package dev.troupe.app.table;

import dev.troupe.app.options.CommandGroup;
import dev.troupe.app.options.LocalOptions;
import dev.troupe.app.status.KnownCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code troupe table}. */
@Command(
    name = "table",
    description = "Looks after a table of Parquet or Delta Lake in GFS.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DescribeCommand.class,
      VersionCommands.History.class,
      VersionCommands.Restore.class,
      ChangeCommands.Delete.class,
      ChangeCommands.Upsert.class,
      ChangeCommands.Compact.class,
      VersionCommands.Vacuum.class,
    })
public final class TableCommand extends CommandGroup {
  @Mixin private final LocalOptions cluster = new LocalOptions();

  KnownCluster cluster() {
    return cluster.require();
  }
}
