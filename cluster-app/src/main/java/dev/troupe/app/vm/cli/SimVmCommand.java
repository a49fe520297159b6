package dev.troupe.app.vm.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.vmft.VmSimulation;
import picocli.CommandLine.Command;

/** Simulated runs of VM FT. */
@Command(
    name = "vm",
    description = {
      "Simulates VM FT, and checks that clients see one machine.",
      "Primaries, backups and the arbiter crash, pause and lose links. Exits with 0 only if every seed passes."
    })
final class SimVmCommand extends SimulationCommand {

  @Override
  public Integer call() throws Exception {
    return play(
        "./troupe sim vm", "A guest with its backup", VmSimulation.FAULTS, VmSimulation::new);
  }
}
