package dev.troupe.gfs.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * A replica as its chunkserver has it on disk.
 *
 * @param handle the chunk's number
 * @param version the highest that the replica has durably taken
 * @param length of the replica in bytes
 * @param torn whether the replica has data without checksums behind that length, which may have
 *     been acknowledged
 */
public record ReplicaReport(long handle, long version, long length, boolean torn)
    implements KryoMessage {

  /** Of a replica that is not torn. */
  public ReplicaReport(long handle, long version, long length) {
    this(handle, version, length, false);
  }
}
