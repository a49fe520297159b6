package dev.troupe.bench.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root of the command line. */
@Command(
    name = "troupe bench",
    description = "Measures Troupe beside other systems, on this machine.",
    usageHelpAutoWidth = true,
    synopsisSubcommandLabel = "WHAT",
    subcommands = {
      EverydayCommand.class,
      RaftCommand.class,
      GroupsCommand.class,
      RedisCommand.class,
      GfsCommand.class,
      FsCommand.class,
      MapReduceCommand.class,
      JournalCommand.class,
      TxCommand.class,
      ZooKeeperCommand.class,
      CraqCommand.class,
      AuroraCommand.class,
      VmCommand.class,
      FailoverCommand.class,
      RecoveryCommand.class,
      SnapshotCommand.class,
      StallsCommand.class,
      ServerCommand.class,
      GroupsServerCommand.class,
      NodeCommand.class,
      RelayCommand.class
    })
public final class BenchCommand implements Runnable {

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  /** The command line; safe to execute once. */
  public static CommandLine commandLine() {
    return new CommandLine(new BenchCommand())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler(BenchCommand::onFailure);
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Missing benchmark after `bench`.");
  }

  private static int onFailure(
      Exception failure, CommandLine commandLine, CommandLine.ParseResult parsed) {
    failure.printStackTrace(commandLine.getErr());
    return CommandLine.ExitCode.SOFTWARE;
  }
}
