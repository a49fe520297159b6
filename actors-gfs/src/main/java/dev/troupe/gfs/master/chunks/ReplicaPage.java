package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.protocol.ReplicaReport;
import java.util.Arrays;

/**
 * The replicas of 256 neighbouring handles, as sorted rows of 16 bytes. A row has up to three
 * chunkservers whose replicas of a chunk have one version; most chunks need one row.
 *
 * <p>A row's first long is the handle's low byte, the version's highest byte, and three numbers of
 * chunkservers (16 bits each, 0 for none). The second is the rest of the version (32 bits), whether
 * the replica is torn (1) and its length (31). A torn replica has a row of its own.
 */
final class ReplicaPage {
  static final int SHIFT = 8;
  static final int HANDLES = 1 << SHIFT;
  static final int SLOTS = 3;
  static final int MAX_NUMBER = 0xffff;

  private static final long SERVERS = (1L << (Short.SIZE * SLOTS)) - 1;
  private static final long MAX_VERSION = (1L << 40) - 1;
  private static final long TORN = 1L << 31;
  private static final long LENGTH = TORN - 1;

  private long[] rows = new long[2];
  private int size;

  int size() {
    return size;
  }

  /** The first row with this low byte of a handle, or with a higher one. */
  int first(int low) {
    int row = Math.min(size, low * size / HANDLES);
    while (row > 0 && low(row - 1) >= low) {
      row--;
    }
    while (row < size && low(row) < low) {
      row++;
    }
    return row;
  }

  boolean isOf(int row, int low) {
    return row < size && low(row) == low;
  }

  int low(int row) {
    return (int) (rows[2 * row] >>> 56);
  }

  int server(int row, int slot) {
    return (int) (rows[2 * row] >>> (Short.SIZE * slot)) & MAX_NUMBER;
  }

  long version(int row) {
    return (rows[2 * row] >>> 48 & 0xff) << Integer.SIZE | rows[2 * row + 1] >>> Integer.SIZE;
  }

  private boolean isTorn(int row) {
    return (rows[2 * row + 1] & TORN) != 0;
  }

  ReplicaReport report(int row, long handle) {
    return new ReplicaReport(handle, version(row), rows[2 * row + 1] & LENGTH, isTorn(row));
  }

  /** The row of this chunkserver's replica; -1 if it has none. */
  int find(int low, int server) {
    for (int row = first(low); isOf(row, low); row++) {
      if (slot(row, server) >= 0) {
        return row;
      }
    }
    return -1;
  }

  private int slot(int row, int server) {
    for (int slot = 0; slot < SLOTS; slot++) {
      if (server(row, slot) == server) {
        return slot;
      }
    }
    return -1;
  }

  /** For a chunkserver that has no replica of the chunk here. */
  void add(int low, int server, ReplicaReport replica) {
    long version = Math.max(0, Math.min(MAX_VERSION, replica.version()));
    int row = first(low);
    while (isOf(row, low)
        && (replica.torn() || isTorn(row) || version(row) != version || slot(row, 0) < 0)) {
      row++;
    }
    if (!isOf(row, low)) {
      insert(row);
      rows[2 * row] = (long) low << 56 | version >>> Integer.SIZE << 48;
    }
    rows[2 * row] |= (long) server << (Short.SIZE * slot(row, 0));
    long length = Math.max(0, Math.min(LENGTH, replica.length()));
    rows[2 * row + 1] = version << Integer.SIZE | (replica.torn() ? TORN : 0) | length;
  }

  private void insert(int row) {
    if (2 * size == rows.length) {
      int more = size + size / 8 + 2;
      rows = Arrays.copyOf(rows, 2 * (size < HANDLES ? Math.min(HANDLES, more) : more));
    }
    System.arraycopy(rows, 2 * row, rows, 2 * row + 2, 2 * (size - row));
    size++;
  }

  /** The row goes with its last chunkserver, and those behind it move up. */
  void remove(int row, int server) {
    rows[2 * row] &= ~((long) MAX_NUMBER << (Short.SIZE * slot(row, server)));
    if ((rows[2 * row] & SERVERS) == 0) {
      size--;
      System.arraycopy(rows, 2 * row + 2, rows, 2 * row, 2 * (size - row));
      if (4 * size + 8 < rows.length) {
        rows = Arrays.copyOf(rows, 2 * size + 2);
      }
    }
  }
}
