package dev.troupe.gfs;

import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkTable;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.NamespaceEditor;
import dev.troupe.gfs.master.metadata.NamespacePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Where the full chunks of a large cluster are, as a formula, so that its chunkservers need no
 * memory for them. Chunks come in rows of one for each chunkserver, and each row has its second and
 * third replicas at random distances from the first, in other racks.
 */
final class ModelLayout {
  static final int RACKS = 5;
  static final int REPLICAS = 3;
  static final long CHUNK = 64L << 20;

  private static final int CHUNKS_IN_A_FILE = 100;
  private static final long MILLIS = 1_700_000_000_000L;

  private final int servers;
  private final int[][] distances;
  private final Metadata empty;

  /**
   * @param servers a multiple of {@link #RACKS}
   * @param chunks is rounded down to whole rows
   */
  ModelLayout(int servers, int chunks) {
    SplittableRandom random = new SplittableRandom(1);
    this.servers = servers;
    this.empty = Metadata.begin(random);
    this.distances = new int[chunks / servers][REPLICAS];
    for (int[] row : distances) {
      int rack = 1 + random.nextInt(RACKS - 2);
      row[1] = RACKS * random.nextInt(servers / RACKS) + rack;
      row[2] = RACKS * random.nextInt(servers / RACKS) + random.nextInt(rack + 1, RACKS);
    }
  }

  static String node(int server) {
    return "n" + server;
  }

  int chunks() {
    return distances.length * servers;
  }

  int replicasOfAServer() {
    return distances.length * REPLICAS;
  }

  /** The chunkservers that had this chunk at the beginning. */
  int[] holders(long handle) {
    int chunk = Math.toIntExact(handle - empty.nextHandle());
    return Arrays.stream(distances[chunk / servers]).map(far -> (chunk + far) % servers).toArray();
  }

  /** The next handles of a chunkserver, in order. */
  List<Long> handles(int server, long after, int max) {
    List<Long> handles = new ArrayList<>();
    long first = empty.nextHandle();
    long[] row = new long[REPLICAS];
    for (int at = after < first ? 0 : (int) (after - first) / servers;
        at < distances.length;
        at++) {
      for (int i = 0; i < REPLICAS; i++) {
        row[i] = first + (long) at * servers + Math.floorMod(server - distances[at][i], servers);
      }
      Arrays.sort(row);
      for (long handle : row) {
        if (handles.size() == max) {
          return handles;
        } else if (handle > after) {
          handles.add(handle);
        }
      }
    }
    return handles;
  }

  /** The master's state, written as rows: the events would take three times as long. */
  Metadata state() {
    String[] nodes = new String[servers];
    Arrays.setAll(nodes, ModelLayout::node);
    NamespaceEditor edit = new NamespaceEditor(empty.names().tables());
    long file = empty.nextFileId();
    for (int made = 0; made < chunks(); made += CHUNKS_IN_A_FILE, file++) {
      long first = empty.nextHandle() + made;
      int count = Math.min(CHUNKS_IN_A_FILE, chunks() - made);
      for (int index = 0; index < count; index++) {
        ChunkEntry chunk = new ChunkEntry(first + index, file, index, 1, 1);
        List<String> holders =
            Arrays.stream(holders(chunk.handle())).mapToObj(at -> nodes[at]).toList();
        edit.change(tables -> ChunkTable.withNew(tables, chunk, holders));
        edit.setChunk(file, index, chunk.handle());
      }
      edit.add(
          FileRow.created(file, FileKind.PLAIN, CHUNK, REPLICAS, MILLIS)
              .sized(count * CHUNK, count, first));
      edit.publish(
          file, NamespacePath.of("/data/%s/part-%s".formatted(made / 100_000, made)), MILLIS);
    }
    long lastHandle = empty.nextHandle() + chunks() - 1;
    return new Metadata(edit.names(), List.of(), List.of(), file - 1, lastHandle, List.of());
  }
}
