package dev.troupe.gfs.master.chunks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Counts the chunks that a retiring chunkserver has yet to hand over, for its status. */
final class RetirementCount {
  /** Chunks that it still holds. */
  int chunks;

  long bytes;

  /** The most replicas that any file wants. */
  int maxReplicas;

  /** Chunks of which no replica is left. */
  int lost;

  final NamedFiles lostFiles = new NamedFiles();

  /** Chunks of which no holder answers at the moment. */
  int unreachable;

  final NamedFiles unreachableFiles = new NamedFiles();

  /** Chunks that no other chunkserver is there for. */
  int withoutServer;

  /** Chunks that the other chunkservers have no space for. */
  int withoutSpace;

  final SortedSet<String> full = new TreeSet<>();

  /** Staying chunkservers that are waited for. */
  final SortedSet<String> awaited = new TreeSet<>();

  /** Whether the master waits for whoever may still register. */
  boolean awaitsReports;

  /**
   * @param down whether the retiring chunkserver is silent
   * @param stalled for how long no chunk was handed over, if that is too long; else zero
   */
  String obstacle(String node, boolean down, Duration stalled) {
    List<String> all = new ArrayList<>();
    if (lost > 0) {
      all.add(
          (down
                  ? "%s is down, and has the only copies of %s of %s: start it, or delete the files"
                  : "%s has no good copy of %s of %s, and no other node has one: delete the files")
              .formatted(node, chunks(lost), lostFiles));
    }
    if (withoutServer > 0) {
      all.add("there is no other chunkserver for " + chunks(withoutServer));
    }
    if (withoutSpace > 0) {
      all.add("there is no room on " + String.join(", ", full) + " for " + chunks(withoutSpace));
    }
    if (all.isEmpty() && !stalled.isZero()) {
      all.add(
          "no chunk was handed over for %s s: see the chunkservers' logs"
              .formatted(stalled.toSeconds()));
    }
    return String.join("; ", all);
  }

  /**
   * @param staying how many chunkservers stay; negative while that is not known
   */
  String remark(int staying) {
    List<String> all = new ArrayList<>();
    if (unreachable > 0) {
      all.add("no holder of %s of %s answers".formatted(chunks(unreachable), unreachableFiles));
    }
    if (!awaited.isEmpty()) {
      all.add("waiting to hear from " + String.join(", ", awaited));
    } else if (awaitsReports) {
      all.add("the master has just begun, and waits for the chunkservers' reports");
    }
    if (staying > 0 && staying < maxReplicas) {
      all.add(
          "only %s, so files that should have more replicas get one on each"
              .formatted(staying == 1 ? "1 chunkserver stays" : staying + " chunkservers stay"));
    }
    return String.join("; ", all);
  }

  private static String chunks(int count) {
    return count == 1 ? "1 chunk" : count + " chunks";
  }
}
