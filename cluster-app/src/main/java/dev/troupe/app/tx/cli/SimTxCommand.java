package dev.troupe.app.tx.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.tx.sim.TxSimulation;
import picocli.CommandLine.Command;

/** Simulated runs of transactions. */
@Command(
    name = "tx",
    description = {
      "Simulates transactions, and checks strict serializability.",
      "Even seeds use the store while its shards move. Odd seeds use a coordinator with "
          + "participants. Nodes, links, clocks and disks fail. Exits with 0 only if every "
          + "seed passes."
    })
final class SimTxCommand extends SimulationCommand {

  @Override
  public Integer call() throws Exception {
    return play(
        "./troupe sim tx", "Transactions on three nodes", TxSimulation.FAULTS, TxSimulation::new);
  }
}
