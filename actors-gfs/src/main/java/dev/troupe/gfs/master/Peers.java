package dev.troupe.gfs.master;

import java.util.List;

/** Tells the master about the other nodes of its cluster. No call blocks. */
public interface Peers {

  /** Without a cluster that could tell more. */
  Peers NONE = new Peers() {};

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
