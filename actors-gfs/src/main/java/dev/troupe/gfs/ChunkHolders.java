package dev.troupe.gfs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * What the operation log says of chunkservers: which hold each chunk, and which retire. The holders
 * are the members of the settled version and the joiners of those raised since, so nobody else can
 * have a good replica. Immutable.
 *
 * <p>Beyond §2.6.2: clients are still sent only to those that have reported a replica. But a
 * chunkserver that is down reports nothing, and the master must know what is missing with it.
 */
final class ChunkHolders {
  static final ChunkHolders EMPTY = new ChunkHolders(TreePMap.empty(), TreePSet.empty());

  /**
   * For a checkpoint. Few sets of nodes serve many chunks, so each is written once.
   *
   * @param setOfChunk an index into the sets for each chunk, in the order of the handles; empty if
   *     the holders of no chunk are known
   */
  record Table(List<List<String>> sets, List<Integer> setOfChunk) {}

  private final TreePMap<Long, List<String>> byHandle;
  private final TreePSet<String> retiring;

  private ChunkHolders(TreePMap<Long, List<String>> byHandle, TreePSet<String> retiring) {
    this.byHandle = byHandle;
    this.retiring = retiring;
  }

  /** Names of nodes; none for a new chunk, and for one that an older master has settled. */
  List<String> of(MasterChunk chunk) {
    return byHandle.getOrDefault(chunk.handle(), List.of());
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

  ChunkHolders with(long handle, List<String> nodes) {
    // Each event that is read has strings of its own.
    List<String> shared = List.copyOf(nodes.stream().map(String::intern).toList());
    return new ChunkHolders(
        nodes.isEmpty() ? byHandle.minus(handle) : byHandle.plus(handle, shared), retiring);
  }

  /** Their copies may succeed though the version is never settled. */
  ChunkHolders withJoiners(long handle, List<String> joiners) {
    if (joiners.isEmpty() || !byHandle.containsKey(handle)) {
      return this;
    }
    SortedSet<String> nodes = new TreeSet<>(byHandle.get(handle));
    nodes.addAll(joiners);
    return with(handle, List.copyOf(nodes));
  }

  ChunkHolders without(Collection<Long> handles) {
    return new ChunkHolders(byHandle.minusAll(handles), retiring);
  }

  ChunkHolders withRetiring(String node) {
    return new ChunkHolders(byHandle, retiring.plus(node));
  }

  ChunkHolders withoutRetiring(String node) {
    return new ChunkHolders(byHandle, retiring.minus(node));
  }

  Table table(List<MasterChunk> chunks) {
    Map<List<String>, Integer> sets = new LinkedHashMap<>();
    List<Integer> setOfChunk = new ArrayList<>();
    if (!byHandle.isEmpty()) {
      chunks.forEach(chunk -> setOfChunk.add(sets.computeIfAbsent(of(chunk), set -> sets.size())));
    }
    return new Table(List.copyOf(sets.keySet()), setOfChunk);
  }

  static ChunkHolders read(MasterState.Checkpoint checkpoint) {
    TreeMap<Long, List<String>> byHandle = new TreeMap<>();
    for (int i = 0; i < checkpoint.holdersOfChunks().size(); i++) {
      List<String> nodes = checkpoint.holders().get(checkpoint.holdersOfChunks().get(i));
      if (!nodes.isEmpty()) {
        byHandle.put(checkpoint.chunks().get(i).handle(), nodes);
      }
    }
    return new ChunkHolders(TreePMap.fromSortedMap(byHandle), TreePSet.from(checkpoint.retiring()));
  }
}
