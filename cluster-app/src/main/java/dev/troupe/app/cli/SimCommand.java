package dev.troupe.app.cli;

import dev.troupe.app.ExitCode;
import dev.troupe.app.spec.ServiceSpecs;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Simulations, by the name of what is simulated. */
@Command(
    name = "sim",
    description = {
      "Runs a system under faults, in a repeatable simulation.",
      "The real code runs on simulated nodes in virtual time. A number, the seed, "
          + "decides a run and repeats it."
    },
    synopsisSubcommandLabel = "WHAT",
    subcommands = SimCommand.Listing.class)
final class SimCommand implements Runnable {

  @Spec private CommandSpec spec;

  static void addSimulations(CommandLine sim) {
    ServiceSpecs.all()
        .flatMap(service -> Stream.of(service.simulations()))
        .forEach(name -> sim.addSubcommand(new CommandLine(ServiceSpecs.type(name))));
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "Missing system after `sim`.");
  }

  /** Names what can be simulated. */
  @Command(name = "list", aliases = "LIST", description = "Lists the simulations.")
  static final class Listing implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      spec.parent()
          .subcommands()
          .forEach(
              (name, command) -> {
                if (!(command.getCommand() instanceof Listing)) {
                  String[] lines = command.getCommandSpec().usageMessage().description();
                  spec.commandLine().getOut().printf("%-9s %s%n", name, lines[0]);
                }
              });
      spec.commandLine().getOut().flush();
      return ExitCode.OK;
    }
  }
}
