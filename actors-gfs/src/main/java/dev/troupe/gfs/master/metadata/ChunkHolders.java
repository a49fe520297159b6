package dev.troupe.gfs.master.metadata;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The logged facts about chunkservers: which hold each chunk, and which retire. The holders are the
 * members of the settled version and the joiners of those raised since, so nobody else can have a
 * good replica. Immutable.
 *
 * <p>Beyond §2.6.2: clients are still sent only to those that have reported a replica. But a
 * chunkserver that is down reports nothing, and the master must know what is missing with it.
 */
public final class ChunkHolders {
  private final Tables tables;
  private final SortedSet<String> retiring;

  ChunkHolders(Tables tables, SortedSet<String> retiring) {
    this.tables = tables;
    this.retiring = retiring;
  }

  /** Names of nodes; none for a new chunk, and for one that was settled without naming them. */
  public List<String> of(ChunkEntry chunk) {
    return ChunkTable.holders(tables, chunk.handle());
  }

  /** Whether this node holds the chunk, or it is not known who does. */
  public boolean mayHave(String node, ChunkEntry chunk) {
    List<String> holders = of(chunk);
    return holders.isEmpty() ? !chunk.isNew() : holders.contains(node);
  }

  /** A retiring node stays a member of the chunks that it has, and becomes one of no other. */
  public boolean mayBeMember(String node, ChunkEntry chunk) {
    return !isRetiring(node) || mayHave(node, chunk);
  }

  public boolean isRetiring(String node) {
    return retiring.contains(node);
  }

  public SortedSet<String> retiring() {
    return retiring;
  }

  /** The joiners' copies may succeed though the version is never settled. */
  List<String> withJoiners(ChunkEntry chunk, List<String> joiners) {
    List<String> holders = of(chunk);
    if (joiners.isEmpty() || holders.isEmpty()) {
      return holders;
    }
    SortedSet<String> nodes = new TreeSet<>(holders);
    nodes.addAll(joiners);
    return List.copyOf(nodes);
  }
}
