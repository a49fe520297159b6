package dev.troupe.gfs.disk;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A replica as it would be found on a simulated disk after a loss of power, looked at from outside.
 *
 * @param version 0 if its log is damaged
 * @param bytes what the log tells of; fewer if they are gone
 * @param intact whether all bytes of which the log tells are there and fit their checksums
 */
public record FoundReplica(long handle, long version, byte[] bytes, boolean intact) {

  /** The numbers of all chunks of which there is a replica, damaged or not. */
  public static List<Long> handles(SimFiles files) {
    List<Long> handles = new ArrayList<>();
    for (String name : files.list()) {
      if (name.endsWith(ChunkStore.LOG) && name.length() == 16 + ChunkStore.LOG.length()) {
        handles.add(Long.parseUnsignedLong(name.substring(0, 16), 16));
      }
    }
    return handles;
  }

  /** The name of the file with a replica's data. */
  public static String data(long handle) {
    return name(handle) + ChunkStore.DATA;
  }

  /** The name of the file with its checksums and its version. */
  public static String log(long handle) {
    return name(handle) + ChunkStore.LOG;
  }

  private static String name(long handle) {
    return String.format(Locale.ROOT, "%016x", handle);
  }

  /** Null if there is none. */
  public static FoundReplica of(SimFiles files, long handle) {
    byte[] log = files.durable(log(handle));
    byte[] data = files.durable(data(handle));
    if (log == null) {
      return null;
    }
    try {
      ReplicaLog.State state = ReplicaLog.read(handle, log);
      byte[] there = data == null ? new byte[0] : data;
      int length = (int) Math.min(there.length, state.extent().length());
      byte[] bytes = Arrays.copyOf(there, length);
      return new FoundReplica(handle, state.version(), bytes, isIntact(state.extent(), bytes));
    } catch (DamagedException damaged) {
      return new FoundReplica(handle, 0, new byte[0], false);
    }
  }

  private static boolean isIntact(Extent extent, byte[] bytes) {
    if (bytes.length < extent.length()) {
      return false;
    }
    int from = 0;
    for (int block = 0; block < extent.blocks(); block++) {
      if (Checksums.of(bytes, from, extent.filled(block)) != extent.sum(block)) {
        return false;
      }
      from += extent.filled(block);
    }
    return true;
  }

  /** Takes the last records from a replica's log, for good; its first record stays. */
  public static void shortenLog(SimFiles files, long handle, int records) {
    String log = log(handle);
    try {
      int kept = (files.length(log) / ReplicaLog.RECORD - records) * ReplicaLog.RECORD;
      files.truncate(log, Math.max(ReplicaLog.HEADER + ReplicaLog.RECORD, kept));
      files.sync(log);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Whether these bytes stand there. */
  public boolean holds(long offset, byte[] wanted) {
    int end = (int) offset + wanted.length;
    return end <= bytes.length && Arrays.equals(bytes, (int) offset, end, wanted, 0, wanted.length);
  }
}
