package dev.troupe.mapreduce;

import dev.troupe.testkit.mutant.Probe;

/** Looks for one mistake, seed by seed, and then with the scripted tests. */
final class MutantProbe {

  private MutantProbe() {}

  /**
   * Ends with a line that says who has noticed it.
   *
   * @param args how many seeds to play
   */
  public static void main(String[] args) {
    MapReduceSimulation simulation =
        new MapReduceSimulation("./troupe sim mapreduce --seed {seed}");
    for (long seed = 1; seed <= Integer.parseInt(args[0]); seed++) {
      Probe.simulate("./troupe sim mapreduce", seed, simulation::run);
    }
    Probe.tests(
        "dev.troupe.mapreduce",
        "(?!.*(JobEnds|Scheduling|DamagedOutput|LinkedOutput|RestartedJob|RareCases|SameId|AbandonedFolders|MastersBehavior|LateTaskCommit|UsersJobs|FilteredJoins)Test$).*");
    Probe.survived();
  }
}
