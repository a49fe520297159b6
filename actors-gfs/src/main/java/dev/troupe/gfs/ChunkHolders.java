package dev.troupe.gfs;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What the operation log says of chunkservers: which hold each chunk, and which retire. The holders
 * are the members of the settled version and the joiners of those raised since, so nobody else can
 * have a good replica. Immutable.
 *
 * <p>Beyond §2.6.2: clients are still sent only to those that have reported a replica. But a
 * chunkserver that is down reports nothing, and the master must know what is missing with it.
 */
final class ChunkHolders {
  private final MasterTables tables;
  private final SortedSet<String> retiring;

  ChunkHolders(MasterTables tables, SortedSet<String> retiring) {
    this.tables = tables;
    this.retiring = retiring;
  }

  /** Names of nodes; none for a new chunk, and for one that an older master has settled. */
  List<String> of(MasterChunk chunk) {
    return ChunkTable.holders(tables, chunk.handle());
  }

  /** Whether this node holds the chunk, or it is not known who does. */
  boolean mayHave(String node, MasterChunk chunk) {
    List<String> holders = of(chunk);
    return holders.isEmpty() ? !chunk.isNew() : holders.contains(node);
  }

  /** A retiring node stays a member of the chunks that it has, and becomes one of no other. */
  boolean mayBeMember(String node, MasterChunk chunk) {
    return !isRetiring(node) || mayHave(node, chunk);
  }

  boolean isRetiring(String node) {
    return retiring.contains(node);
  }

  SortedSet<String> retiring() {
    return retiring;
  }

  /** The joiners' copies may succeed though the version is never settled. */
  List<String> withJoiners(MasterChunk chunk, List<String> joiners) {
    List<String> holders = of(chunk);
    if (joiners.isEmpty() || holders.isEmpty()) {
      return holders;
    }
    SortedSet<String> nodes = new TreeSet<>(holders);
    nodes.addAll(joiners);
    return List.copyOf(nodes);
  }
}
