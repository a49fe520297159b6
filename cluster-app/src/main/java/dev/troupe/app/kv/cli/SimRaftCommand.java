package dev.troupe.app.kv.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.options.SimulationCommand;
import dev.troupe.raft.RaftSimulation;
import dev.troupe.raft.RunSettings;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulated runs of a Raft group. */
@Command(
    name = "raft",
    description = {
      "Simulates a Raft group and its clients.",
      "Nodes, links, clocks and disks fail. Then the faults end, and every client must "
          + "be served. The run checks the paper's Figure 3 after each step, and all answers "
          + "at the end. Exits with 0 only if every seed passes."
    })
final class SimRaftCommand extends SimulationCommand {

  private final BiFunction<RunSettings, String, RaftSimulation> simulations;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "5",
      description = "Members of the group (default: ${DEFAULT-VALUE}).")
  private int nodes;

  SimRaftCommand() {
    this(RaftSimulation::new);
  }

  /**
   * @param simulations makes what is played, of its settings and the command that replays it
   */
  SimRaftCommand(BiFunction<RunSettings, String, RaftSimulation> simulations) {
    this.simulations = simulations;
  }

  @Override
  public Integer call() throws Exception {
    RunSettings settings = settings();
    boolean usual = nodes == RunSettings.STANDARD.members();
    return seeds.play(
        "./troupe sim raft" + (usual ? "" : " --nodes " + nodes),
        "A Raft group of %s members, %s clients with %s operations a second together; each seed %s virtual seconds with faults and %s of quiet."
            .formatted(
                settings.members(),
                settings.clients(),
                settings.callsPerSecond(),
                settings.faults().toSeconds(),
                settings.quiet().toSeconds()),
        replay -> simulations.apply(settings, replay),
        out());
  }

  private RunSettings settings() {
    try {
      return RunSettings.STANDARD.withMembers(nodes);
    } catch (IllegalArgumentException outOfBounds) {
      throw CommandFailure.usage("--nodes: " + outOfBounds.getMessage());
    }
  }
}
