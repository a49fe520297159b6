package dev.troupe.gfs.master;

import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** Tells the master about the other nodes of its cluster. No call blocks. */
@InternalApi
public interface Peers {

  /** Without a cluster that could tell more. */
  Peers UPGRADED = List::of;

  /** The names of the nodes that are seen to run fd3f04f6. */
  List<String> older();

  /** Whether none does, not even among those that are down. */
  default boolean areUpgraded() {
    return older().isEmpty();
  }

  /**
   * The names of the voters that may run a release without objects.
   *
   * @param onlySeen whether to leave out those that are down
   */
  default List<String> withoutObjects(boolean onlySeen) {
    return List.of();
  }

  /** Whether all voters, and all other nodes that are known, run a release with packs. */
  default boolean readPacks() {
    return true;
  }

  /** The same for a release with quotas. */
  default boolean readQuotas() {
    return true;
  }

  /** The lowest {@code troupe.gfs.master.files} that a voter has told of. */
  default int mostFiles() {
    return Integer.MAX_VALUE;
  }

  /** Whether each voter that has told of that setting has {@code auto}. */
  default boolean filesFollowHeaps() {
    return true;
  }

  /** The names of the nodes that have a reachable chunkserver, or may show one in a moment. */
  default List<String> expected() {
    return List.of();
  }
}
