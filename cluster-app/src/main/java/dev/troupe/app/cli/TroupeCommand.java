package dev.troupe.app.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.gfs.cli.GfsCommand;
import dev.troupe.app.mapreduce.cli.MrCommand;
import dev.troupe.app.spec.ServiceSpecs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The root of the command line. The services add their own commands. */
@Command(
    subcommands = {
      UpCommand.class,
      DownCommand.class,
      InitCommand.class,
      StatusCommand.class,
      PageCommand.class,
      MembersCommand.class,
      UsersCommand.class,
      LoginCommand.class,
      AuditCommand.class,
      BackupCommands.Save.class,
      BackupCommands.Load.class,
      DemoCommand.class,
      SimCommand.class,
      BenchCommand.class,
      NodeCommand.class,
      WarmUpCommand.class,
    })
public final class TroupeCommand extends RootCommand implements Runnable {

  private static final Set<String> CLUSTER_OPTIONS =
      Set.of("--data", "--base-port", "--config", "--node");

  @Spec private CommandSpec spec;

  /** The command line with all its commands; safe to execute once. */
  public static CommandLine commandLine() {
    CommandLine root = new CommandLine(new TroupeCommand());
    ofServices().forEach(command -> root.addSubcommand(new CommandLine(command)));
    return configured(root);
  }

  private static Stream<Class<?>> ofServices() {
    return ServiceSpecs.search().flatMap(it -> Stream.of(it.commands())).map(ServiceSpecs::type);
  }

  /**
   * The command line with only the command that these arguments name, or with all if they name
   * none. Reading all commands' annotations would be the larger part of a quick command's time.
   */
  public static CommandLine commandLineFor(String... args) {
    Optional<Class<?>> command = below(TroupeCommand.class, args, 0);
    if (command.isEmpty()) {
      return commandLine();
    }
    // Picocli applies a command's model transformer only if we make the CommandLine.
    CommandLine named =
        command
            .filter(group -> group == MrCommand.All.class || group == GfsCommand.All.class)
            .flatMap(group -> below(group, args, secondWord(args)))
            .map(one -> groupWithOnly(args[0], one))
            .orElseGet(() -> new CommandLine(command.get()));
    return configured(new CommandLine(new RootCommand()).addSubcommand(named));
  }

  private static CommandLine groupWithOnly(String group, Class<?> command) {
    if (group.equals("mr")) {
      return new CommandLine(new MrCommand()).addSubcommand(new CommandLine(command));
    }
    CommandLine gfs = new CommandLine(new GfsCommand()).addSubcommand(new CommandLine(command));
    new GfsCommand.OwnOptions().transform(gfs.getCommandSpec());
    return gfs;
  }

  /** Where the command's second word stands, behind the options that say which cluster is meant. */
  public static int secondWord(String... args) {
    int at = 1;
    while (at < args.length && CLUSTER_OPTIONS.contains(args[at].split("=", 2)[0])) {
      at += args[at].contains("=") ? 1 : 2;
    }
    return at;
  }

  private static Optional<Class<?>> below(Class<?> parent, String[] args, int at) {
    if (at == 0 && args.length > 0 && List.of("mr", "gfs").contains(args[0])) {
      // This spares loading all commands that stand before it.
      return Optional.of(args[0].equals("mr") ? MrCommand.All.class : GfsCommand.All.class);
    }
    return Stream.concat(
            Arrays.stream(parent.getAnnotation(Command.class).subcommands()),
            at == 0 ? ofServices() : Stream.<Class<?>>empty())
        .filter(one -> at < args.length && one.getAnnotation(Command.class).name().equals(args[at]))
        .findFirst();
  }

  private static CommandLine configured(CommandLine root) {
    Optional.ofNullable(root.getSubcommands().get("sim")).ifPresent(SimCommand::addSimulations);
    return root.setCaseInsensitiveEnumValuesAllowed(true)
        // A key or value such as @home is what it says, not the name of a file with arguments.
        .setExpandAtFiles(false)
        .setExecutionStrategy(Version::executeAndAddBuild)
        .setExecutionExceptionHandler(TroupeCommand::onFailure);
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "Missing command. New here? Try `troupe demo`, or `troupe up --detach`.");
  }

  static int onFailure(Exception failure, CommandLine commandLine, CommandLine.ParseResult parsed)
      throws Exception {
    if (failure instanceof CommandFailure expected) {
      commandLine.getErr().println("troupe: " + expected.getMessage());
      return expected.exitCode();
    }
    Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    if (cause instanceof FileSystemException disk && disk.getFile() != null) {
      commandLine.getErr().println("troupe: cannot use " + disk.getFile() + ": " + reason(disk));
      return ExitCode.FAILED;
    }
    if (cause instanceof IOException refused && refused.getMessage() != null) {
      if (!refused.getMessage().equals("Broken pipe")) { // who reads us has enough
        commandLine.getErr().println("troupe: " + refused.getMessage());
      }
      return ExitCode.FAILED;
    }
    commandLine
        .getErr()
        .println("troupe: unexpected error; please report it with this stack trace");
    failure.printStackTrace(commandLine.getErr());
    return ExitCode.FAILED;
  }

  /** Why the system refuses a file, for people: its own word, or else the kind of refusal. */
  static String reason(FileSystemException refusal) {
    if (refusal.getReason() != null) {
      return refusal.getReason();
    }
    if (refusal instanceof FileAlreadyExistsException) {
      return "it is a file, not a folder";
    }
    if (refusal instanceof AccessDeniedException) {
      return "no permission";
    }
    return refusal instanceof NoSuchFileException
        ? "there is no such file"
        : refusal.getClass().getSimpleName();
  }
}
