package dev.troupe.company.machines;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs four nodes in network namespaces through cuts, restarts and changes of members. */
@Command(
    name = "four-machines",
    mixinStandardHelpOptions = true,
    description = {
      "Runs Troupe on four machines, each a network namespace of this one, while clients write at",
      "each, and prints what cuts, restarts and changes of members do to them. Status 0 if all",
      "went as promised."
    })
final class FourMachines implements Callable<Integer> {

  /** What can be done to the machines, in this order. */
  enum Play {
    ADD,
    CUTS,
    RESTART,
    ORDER,
    REMOVE
  }

  @Parameters(
      arity = "0..*",
      paramLabel = "SCENARIO",
      description = "Any of ${COMPLETION-CANDIDATES}; by default all.")
  private Set<Play> plays = EnumSet.allOf(Play.class);

  @Option(
      names = "--cuts",
      split = ",",
      paramLabel = "CUT",
      description = "Any of ${COMPLETION-CANDIDATES}; by default all.")
  private Set<Cut> cuts = EnumSet.allOf(Cut.class);

  @Option(
      names = "--seconds",
      split = ",",
      defaultValue = "10,60",
      description = "How long each cut lasts (default: ${DEFAULT-VALUE}).")
  private List<Integer> seconds;

  @Option(
      names = "--in-step",
      defaultValue = "2",
      description =
          "Within how many seconds after a cut all are to be in step (default: ${DEFAULT-VALUE}).")
  private double inStep;

  @Option(
      names = "--transport",
      defaultValue = "TLS",
      description = "What carries Raft: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private Transport transport;

  @Option(
      names = "--folder",
      defaultValue = "target/four-machines",
      description = "For the machines' files, which stay (default: src/test/${DEFAULT-VALUE}).")
  private Path folder;

  @Option(names = "--troupe", hidden = true, defaultValue = "../../troupe")
  private Path troupe;

  public static void main(String[] arguments) {
    CommandLine line =
        new CommandLine(new FourMachines()).setCaseInsensitiveEnumValuesAllowed(true);
    // Whatever the machines have left running ends with this process: it is the first of its
    // namespace.
    Runtime.getRuntime().halt(line.execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Table table = new Table(System.out, (long) (inStep * 1000));
    Files.createDirectories(folder);
    try {
      play(new Stage(folder.toRealPath(), troupe.toRealPath(), transport, table));
    } catch (IllegalStateException e) {
      table.broken("ended early", e.getMessage());
    }
    return table.end() ? 0 : 1;
  }

  private void play(Stage stage) throws Exception {
    if (plays.contains(Play.ADD)) {
      stage.openAndAdd();
    } else {
      stage.open();
    }
    if (plays.contains(Play.CUTS)) {
      for (int length : seconds) {
        for (Cut cut : cuts) {
          stage.cut(cut, length);
        }
      }
    }
    if (plays.contains(Play.RESTART)) {
      stage.restartEach();
    }
    if (plays.contains(Play.ORDER)) {
      stage.startInAnotherOrder();
    }
    if (plays.contains(Play.REMOVE)) {
      stage.removeTheFirst();
    }
  }
}
