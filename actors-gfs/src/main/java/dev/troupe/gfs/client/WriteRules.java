package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Decides how a writer cuts its data into mutations, and how it goes on after a failed one. */
final class WriteRules {

  private WriteRules() {}

  /**
   * Cuts bytes where a chunk ends.
   *
   * @param position of the first one in the file
   */
  static List<WritePart> cut(long position, long chunkSize, byte[] bytes) {
    List<WritePart> parts = new ArrayList<>();
    int begin = 0;
    while (begin < bytes.length) {
      long at = position + begin;
      long offset = at % chunkSize;
      int length = (int) Math.min(bytes.length - begin, chunkSize - offset);
      boolean whole = length == bytes.length;
      parts.add(
          new WritePart(
              (int) (at / chunkSize),
              offset,
              whole ? bytes : Arrays.copyOfRange(bytes, begin, begin + length)));
      begin += length;
    }
    return parts;
  }

  /**
   * Whether a write may follow its data without waiting for the replicas. Only a client outside the
   * cluster, which has no port, sends both over one connection, where neither overtakes the other.
   * The primary of a pack waits for data that were overtaken. Larger data wait, so that a
   * chunkserver without space can hold the client back.
   */
  static boolean goesUnconfirmed(Address client, int bytes, boolean ofPack) {
    return (ofPack || client.port() == 0) && bytes <= GfsLimits.BLOCK;
  }

  /** Whether a file goes into a pack. It must also fit into one chunk of the size that it names. */
  static boolean isPacked(PackMessage.Packing terms, int bytes, WriteOptions options) {
    long chunkSize = options.chunkSize();
    return bytes <= terms.mostBytes()
        && (options.replication() == 0 || options.replication() == terms.replication())
        && (chunkSize == 0
            || (chunkSize >= Math.max(bytes, GfsSettings.LEAST_CHUNK)
                && chunkSize <= GfsSettings.MOST_CHUNK));
  }

  /** The chain that begins at the primary. */
  static List<Address> primaryFirst(Lease lease) {
    List<Address> chain = new ArrayList<>(lease.replicas());
    chain.removeIf(replica -> replica.node().equals(lease.primary().node()));
    chain.add(0, lease.primary());
    return chain;
  }

  /**
   * What to tell the master when a write got nowhere.
   *
   * @param why null if there was no answer
   * @param failures since a write last succeeded, this one among them
   * @return the version that the master should replace; 0 if it may go on: the primary was busy,
   *     had lost the data, or has another version already
   */
  static long failedVersion(Refusal why, long version, int failures) {
    boolean mayGoOn =
        why == Refusal.BUSY
            || why == Refusal.NO_DATA
            || why == Refusal.NOT_YET
            || why == Refusal.STALE;
    return mayGoOn && failures < 3 ? 0 : version;
  }
}
