package dev.troupe.gfs.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;

/**
 * Who orders the mutations of a chunk (§3.1).
 *
 * @param index of the chunk in its file, counted from 0
 * @param handle the chunk's permanent number
 * @param version of this lease: there is one primary for each version, and a mutation is
 *     acknowledged only when all replicas of the version have it
 * @param length of the chunk when the lease began; it may have grown since
 * @param primary the chunkserver that holds the lease
 * @param replicas all chunkservers of this version, the primary among them
 */
public record Lease(
    int index, long handle, long version, long length, Address primary, List<Address> replicas)
    implements KryoMessage {
  /** The primary's place in the order of the nodes' names. Readers work it out too. */
  public static int primaryRank(long handle, long version, int replicas) {
    return Math.floorMod(handle + version, replicas);
  }
}
