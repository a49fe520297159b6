package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.Snapshots;
import dev.troupe.frangipani.petal.Version;
import java.util.List;
import java.util.Optional;

/**
 * Copy on write. Each rule takes all versions of one block, the oldest first. Every change that it
 * returns is right by itself, as a catch-up may stop between any two.
 */
final class VersionRules {
  private VersionRules() {}

  static Optional<Version> visible(List<Version> versions, long generation) {
    return versions.stream()
        .filter(version -> version.key().generation() <= generation)
        .reduce((older, newer) -> newer);
  }

  /** Empties the block, and leaves it to the snapshots as it was. */
  static Optional<Version> decommit(List<Version> versions, long generation, long stamp) {
    BlockKey oldest = versions.get(0).key();
    if (oldest.generation() == generation) {
      return Optional.of(Version.removal(oldest));
    }
    return versions.get(versions.size() - 1).length() == 0
        ? Optional.empty()
        : Optional.of(new Version(BlockKey.of(oldest.block(), generation), stamp, 0, new byte[0]));
  }

  /** Removes what no reader can see, or else an empty version that hides nothing. */
  static List<Version> sweep(List<Version> versions, Snapshots snapshots) {
    for (int i = 0; i < versions.size(); i++) {
      BlockKey key = versions.get(i).key();
      boolean unseen =
          i + 1 < versions.size()
              && !snapshots.anyIn(key.generation(), versions.get(i + 1).key().generation());
      if (unseen || (i == 0 && versions.get(0).length() == 0)) {
        return List.of(Version.removal(key));
      }
    }
    return List.of();
  }
}
