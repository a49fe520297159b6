package dev.troupe.raft.example;

import dev.troupe.raft.RaftSimulation;
import dev.troupe.raft.RunReport;
import dev.troupe.raft.RunSettings;
import java.time.Duration;

/** Code that the manual quotes, here for the compiler to check. */
final class PlaySeeds {
  private PlaySeeds() {}

  static RunReport play() throws Exception {
    RaftSimulation simulation =
        new RaftSimulation(RunSettings.STANDARD, "my-command --seed {seed}");
    RunReport report = simulation.run(7); // throws a SimFailure
    simulation.tracedTo(System.out::println).run(7);
    simulation.runAndShrink(7, 400, Duration.ofMinutes(2), () -> {}); // throws a ShrunkFailure
    return report;
  }
}
