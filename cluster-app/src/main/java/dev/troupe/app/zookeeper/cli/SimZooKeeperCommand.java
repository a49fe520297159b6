package dev.troupe.app.zookeeper.cli;

import dev.troupe.app.options.SimulationCommand;
import dev.troupe.zookeeper.ZooKeeperSimulation;
import picocli.CommandLine.Command;

/** Simulated runs of the coordination service. */
@Command(
    name = "zookeeper",
    description = {
      "Simulates ZooKeeper, and checks order, watches and sessions.",
      "Members crash, pause and lose their links, and clients move, stand still and die. "
          + "A model of the tree judges each reply. Exits with 0 only if every seed passes."
    })
final class SimZooKeeperCommand extends SimulationCommand {

  @Override
  public Integer call() throws Exception {
    return play(
        "./troupe sim zookeeper",
        "ZooKeeper with 3 or 5 members and 7 clients",
        ZooKeeperSimulation.FAULTS,
        ZooKeeperSimulation::new);
  }
}
