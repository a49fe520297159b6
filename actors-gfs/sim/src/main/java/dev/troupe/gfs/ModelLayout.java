package dev.troupe.gfs;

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
  private final MasterState empty;

  /**
   * @param servers a multiple of {@link #RACKS}
   * @param chunks is rounded down to whole rows
   */
  ModelLayout(int servers, int chunks) {
    SplittableRandom random = new SplittableRandom(1);
    this.servers = servers;
    this.empty = MasterState.begin(random).after(new GfsEvent.Upgraded(), MILLIS);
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
  List<Long> handles(int server, long after, int most) {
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
        if (handles.size() == most) {
          return handles;
        } else if (handle > after) {
          handles.add(handle);
        }
      }
    }
    return handles;
  }

  /** What the operation log says of them. */
  MasterState state() {
    String[] nodes = new String[servers];
    Arrays.setAll(nodes, ModelLayout::node);
    MasterState state = empty;
    for (int made = 0; made < chunks(); made += CHUNKS_IN_A_FILE) {
      long file = state.nextFileId();
      int count = Math.min(CHUNKS_IN_A_FILE, chunks() - made);
      state = state.after(new GfsEvent.DraftOpened(file, CHUNK, REPLICAS), MILLIS);
      for (int index = 0; index < count; index++) {
        long handle = state.nextHandle();
        List<String> holders = Arrays.stream(holders(handle)).mapToObj(at -> nodes[at]).toList();
        state =
            state
                .after(new GfsEvent.ChunkAdded(file, handle), MILLIS)
                .after(new GfsEvent.VersionRaised(handle, 1), MILLIS)
                .after(new GfsEvent.VersionSettled(handle, 1, holders), MILLIS);
      }
      String path = "/data/%s/part-%s".formatted(made / 100_000, made);
      state = state.after(new GfsEvent.Published(file, path, count * CHUNK), MILLIS);
    }
    return state;
  }
}
