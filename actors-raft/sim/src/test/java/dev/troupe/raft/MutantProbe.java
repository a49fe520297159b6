package dev.troupe.raft;

import static dev.troupe.testkit.mutant.Probe.simulate;

import dev.troupe.testkit.mutant.Probe;

/** Looks for one mistake: the tests of the rules first, then the simulations seed by seed. */
final class MutantProbe {

  private static final RaftSimulation STANDARD_RUN =
      new RaftSimulation(RunSettings.STANDARD, "./troupe sim raft --seed {seed}");

  private MutantProbe() {}

  public static void main(String[] args) {
    Probe.tests(
        "dev.troupe.raft",
        ".*\\.(kv|redis|example)\\.(?!AllOrNothing|Revision5).*",
        ".*((?<!Beat)Simulation|Membership|Lease|Lab\\w+|Bank|SameSeed|StandardRun|PlantedBugs)Test",
        ".*(OverArtery|OnDisk|SlowMachine)Test", // in real time
        ".*(Wire|FaultTable|PaperTable)Test"); // of bytes and of documents
    int seeds = Integer.parseInt(args[0]);
    for (long seed = 1; seed <= seeds; seed++) {
      simulate(
          "RaftSimulationTest", seed, new RaftSimulationTest()::agreesThroughCrashesCutsAndLoss);
      simulate(
          "RaftMembershipTest",
          seed,
          new RaftMembershipTest()::agreesWhileMembersChangeUnderTheNemesis);
      simulate("the standard run", seed, STANDARD_RUN::run);
      if (seed <= 3) {
        RaftMembershipTest scenes = new RaftMembershipTest();
        simulate(
            "a stalling learner",
            seed,
            scenes::aLearnerThatStallsAgainAndAgainGetsNoVote_thesis_4_2_1);
        simulate(
            "a pausing follower",
            seed,
            scenes::besideADeadVoterAFollowersPauseCostsNoElection_thesis_6_2);
      }
      if (seed <= seeds / 4) {
        simulate("the standard run", SeededParts.FIRST_SEED + seed, STANDARD_RUN::run);
        simulate(
            "RaftLeaseTest", seed, new RaftLeaseTest()::nothingStaleIsReadFromALeaderThatWasCutOff);
      }
    }
    Probe.survived();
  }
}
