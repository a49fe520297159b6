package dev.troupe.gfs.disk;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.apache.pekko.annotation.InternalApi;

/**
 * A replica as it would be found on a node's simulated disks after a loss of power, looked at from
 * outside.
 *
 * @param version 0 if its log is damaged
 * @param bytes what the log tells of; fewer if they are gone
 * @param intact whether all bytes of which the log tells are there and fit their checksums
 */
@InternalApi
public record FoundReplica(long handle, long version, byte[] bytes, boolean intact) {

  /** The disks that a node may have, by what the names of their files begin with. */
  @InternalApi public static final List<String> DISKS = List.of("", "second/");

  private static final Comparator<FoundReplica> WORTH =
      Comparator.nullsFirst(
          Comparator.comparingLong(FoundReplica::version)
              .thenComparing(FoundReplica::intact)
              .thenComparingInt(replica -> replica.bytes.length));

  /** The numbers of all chunks of which there is a replica, damaged or not. */
  public static List<Long> handles(SimFiles files) {
    NavigableSet<Long> handles = new TreeSet<>();
    DISKS.forEach(disk -> handles.addAll(handles(files, disk)));
    return List.copyOf(handles);
  }

  /** Those of one of the {@link #DISKS}. */
  public static List<Long> handles(SimFiles files, String disk) {
    return List.copyOf(new DurableDisk(files, disk).handles());
  }

  /** The name of the file with a replica's data, within its disk. */
  public static String data(long handle) {
    return FileNames.data(handle);
  }

  /** The name of the file with its checksums and its version. */
  public static String log(long handle) {
    return FileNames.log(handle);
  }

  /** The one of the {@link #DISKS} that has the best replica. */
  public static String disk(SimFiles files, long handle) {
    return DISKS.stream()
        .max(Comparator.comparing(disk -> on(files, disk, handle, false), WORTH))
        .orElseThrow();
  }

  /** Whether a journal of the node has entries of the replica. */
  public static boolean isInJournal(SimFiles files, long handle) {
    return DISKS.stream().anyMatch(disk -> new DurableDisk(files, disk).isInJournal(handle));
  }

  /** The best one of the node; null if there is none. */
  public static FoundReplica of(SimFiles files, long handle) {
    return best(files, handle, false);
  }

  /** The best one after the node's next start. */
  public static FoundReplica replayed(SimFiles files, long handle) {
    return best(files, handle, true);
  }

  /** Whether each replica of the chunk that the node has {@link #holds} these bytes. */
  public static boolean allHold(SimFiles files, long handle, long offset, byte[] wanted) {
    for (String name : DISKS) {
      DurableDisk disk = new DurableDisk(files, name);
      byte[] log = disk.log(handle, false);
      try {
        if (log != null
            && (ReplicaLog.read(handle, log).extent().length() < offset + wanted.length
                || !disk.hasData(handle, (int) offset, wanted))) {
          return false;
        }
      } catch (DamagedException damaged) {
        return false;
      }
    }
    return true;
  }

  private static FoundReplica best(SimFiles files, long handle, boolean replayed) {
    FoundReplica best = null;
    for (String disk : DISKS) {
      FoundReplica one = on(files, disk, handle, replayed);
      best = WORTH.compare(one, best) > 0 ? one : best;
    }
    return best;
  }

  private static FoundReplica on(SimFiles files, String disk, long handle, boolean replayed) {
    DurableDisk.Files found = new DurableDisk(files, disk).files(handle, replayed);
    if (found.log() == null) {
      return null;
    }
    try {
      ReplicaLog.State state = ReplicaLog.read(handle, found.log());
      byte[] there = found.data() == null ? new byte[0] : found.data();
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

  /** Takes the last records from a replica's log file; its first record stays. */
  public static void shortenLog(SimFiles files, long handle, int records) {
    String log = disk(files, handle) + log(handle);
    if (!files.exists(log)) {
      return; // Only the journal has it.
    }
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
