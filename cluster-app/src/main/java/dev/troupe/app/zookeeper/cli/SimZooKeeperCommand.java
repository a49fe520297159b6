package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.options.SimOptions;
import dev.troupe.zookeeper.ZooKeeperSimulation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Simulated runs of the coordination service. */
@Command(
    name = "zookeeper",
    description = {
      "Simulates ZooKeeper, and checks order, watches and sessions.",
      "Members crash, pause and lose their links, and clients move, stand still and die. "
          + "A model of the tree judges each reply. Exits with 0 only if every seed passes."
    })
final class SimZooKeeperCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private SimOptions seeds;

  @Override
  public Integer call() throws Exception {
    return seeds.play(
        "./troupe sim zookeeper",
        "ZooKeeper with 3 or 5 members and 7 clients; each seed %s virtual seconds with faults, and as long without as it takes."
            .formatted(ZooKeeperSimulation.FAULTS.toSeconds()),
        ZooKeeperSimulation::new,
        spec.commandLine().getOut());
  }
}
