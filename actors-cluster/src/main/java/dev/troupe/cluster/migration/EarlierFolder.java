package dev.troupe.cluster.migration;

import dev.troupe.cluster.voters.KnownVoters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** What a node's folder of release 0.3 implies, where later ones say it. */
public final class EarlierFolder {
  private EarlierFolder() {}

  /**
   * The cluster's voters, for an identity that notes only those of the settings. A founder has its
   * groups already, so its voters are no mere proposal.
   */
  public static Optional<KnownVoters> knownVoters(
      String name, SortedMap<String, String> voters, boolean joins) {
    return !joins && voters.containsKey(name)
        ? Optional.of(new KnownVoters(1, voters, Set.of()))
        : Optional.empty();
  }

  /** Whether a system that has left no marker may have data, as its own folder shows. */
  public static boolean mayHaveData(Path data, String role) {
    return Files.isDirectory(data.resolve(role));
  }
}
