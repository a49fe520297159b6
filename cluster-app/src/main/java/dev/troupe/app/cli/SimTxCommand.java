package dev.troupe.app.cli;

import dev.troupe.tx.sim.TxSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of transactions. */
@Command(
    name = "tx",
    description =
        "Bank transfers and list appends, judged for strict serializability: on the store while its shards "
            + "move (even seeds), and on a coordinator with participants (odd seeds), under crashes, cuts, "
            + "late messages, bad clocks and disks. Exit status 0 only if every seed passed.")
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
