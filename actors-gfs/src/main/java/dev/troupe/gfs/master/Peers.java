package dev.troupe.gfs.master;

import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** Tells the master about the other nodes of its cluster. No call blocks. */
@InternalApi
public interface Peers {

  /** Without a cluster that could tell more. */
  Peers NONE = new Peers() {};

  /** Why the cluster version allows no quota yet. */
  default Optional<String> refusalOfQuotas() {
    return Optional.empty();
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
