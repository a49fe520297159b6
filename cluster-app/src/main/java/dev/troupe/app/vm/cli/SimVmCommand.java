package dev.troupe.app.vm.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.vmft.VmSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of VM FT. */
@Command(
    name = "vm",
    description = {
      "Simulates VM FT, and checks that clients see one machine.",
      "Primaries, backups and the arbiter crash, pause and lose links. Exits with 0 only if every seed passes."
    })
final class SimVmCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim vm",
        "A guest with its backup; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(VmSimulation.FAULTS.toSeconds()),
        VmSimulation::new,
        spec.commandLine().getOut());
  }
}
