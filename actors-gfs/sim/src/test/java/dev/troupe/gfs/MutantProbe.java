package dev.troupe.gfs;

import dev.troupe.testkit.mutant.Probe;

/** Looks for one mistake: scripted cases first, then the simulation seed by seed. */
final class MutantProbe {

  private MutantProbe() {}

  /**
   * Ends with a line that says who has noticed it.
   *
   * @param args how many seeds to play
   */
  public static void main(String[] args) {
    Probe.tests(
        "dev.troupe.gfs",
        "(?!.*(ChunkServer|RareCases|GoodReplicas|FoundCases|CommittedLength|Snapshot|BadSector|DamagedReplica|LeavingServers|Leftovers|LateCopy|PowerFailure|JournalDamage|Rebalancing|Registration|RepeatedChange|LargeCluster|Scrubbing|SeveralDisks|Objects|ObjectListing|Packs)Test).*");
    GfsSimulation simulation = new GfsSimulation("./troupe sim gfs --seed {seed}");
    ObjectSimulation objects = new ObjectSimulation("./troupe sim gfs --objects --seed {seed}");
    QuotaSimulation quotas = new QuotaSimulation("./troupe sim gfs --quotas --seed {seed}");
    for (long seed = 1; seed <= Integer.parseInt(args[0]); seed++) {
      Probe.simulate("./troupe sim gfs --objects", seed, objects::run);
      Probe.simulate("./troupe sim gfs --quotas", seed, quotas::run);
      Probe.simulate("./troupe sim gfs", seed, simulation::run);
      Probe.simulate("./troupe sim gfs", SimPackers.FIRST_SEED + seed, simulation::run);
    }
    Probe.survived();
  }
}
