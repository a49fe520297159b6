package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.mapreduce.JobClient;
import dev.troupe.app.options.CommandGroup;
import dev.troupe.app.options.LocalOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The commands of MapReduce. */
@Command(
    name = "mr",
    description = "Runs MapReduce jobs on files of GFS.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Inputs are files, folders, or quoted patterns with *, ?, [abc], {a,b} and **.",
      "With a login, a path that does not begin with '/' begins at your home folder.",
      "The output folder must not exist. It appears at the end, with files part-*.",
      "Ctrl-C ends the job, unless it was started with --background."
    })
public class MrCommand extends CommandGroup {

  /** With all its commands. */
  @Command(
      name = "mr",
      subcommands = {
        MrRunCommand.class,
        MrStreamingCommand.class,
        MrJobCommands.Converted.class,
        MrJobCommands.Words.class,
        MrJobCommands.Index.class,
        MrJobCommands.Find.class,
        MrJobCommands.Sorted.class,
        MrJobCommands.Urls.class,
        MrJobCommands.Ranks.class,
        MrStatusCommands.Jobs.class,
        MrStatusCommands.Status.class,
        MrLogsCommand.class,
        MrStatusCommands.Kill.class,
      })
  public static final class All extends MrCommand {}

  @Mixin private final LocalOptions cluster = new LocalOptions();

  JobClient connect() {
    return JobClient.open(cluster.require());
  }
}
