package dev.troupe.gfs;

import java.util.List;

/** What one pass over all chunks finds of those with too few replicas. */
final class MasterCensus {
  private final NamedFiles lostFiles = new NamedFiles();
  private int below;
  private int lost;
  private boolean awaitsReports;

  /** Before the first pass is over. */
  static MasterCensus none() {
    MasterCensus census = new MasterCensus();
    census.awaitsReports = true;
    return census;
  }

  /**
   * Counts a chunk of a file that is not deleted.
   *
   * @param good chunkservers whose replica has every acknowledged byte
   */
  void count(MasterTurn turn, MasterFile file, List<MasterServer> good, MasterLocations locations) {
    if (locations.staying(turn, good).size() < file.replication()) {
      below++;
    }
    // Nobody can read or delete a draft, so it raises no alarm.
    if (!good.isEmpty() || file.isDraft()) {
      return;
    }
    if (locations.awaitsReports(turn)) {
      awaitsReports = true;
    } else {
      lost++;
      lostFiles.add(file);
    }
  }

  /** Chunks with too few replicas, the lost ones among them. */
  int below() {
    return below;
  }

  int lost() {
    return lost;
  }

  List<String> lostFiles() {
    return lostFiles.paths();
  }

  /** Whether chunks have no replica, and it is too early to take them for lost. */
  boolean awaitsReports() {
    return awaitsReports;
  }
}
