package dev.troupe.app.tx.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.tx.sim.TxSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of transactions. */
@Command(
    name = "tx",
    description = {
      "Simulates transactions, and checks strict serializability.",
      "Even seeds use the store while its shards move. Odd seeds use a coordinator with "
          + "participants. Nodes, links, clocks and disks fail. Exits with 0 only if every "
          + "seed passes."
    })
final class SimTxCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim tx",
        "Transactions on three nodes; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(TxSimulation.FAULTS.toSeconds()),
        TxSimulation::new,
        spec.commandLine().getOut());
  }
}
