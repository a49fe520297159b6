package dev.troupe.gfs.master.metadata;

import dev.troupe.kryo.KryoMessage;

/**
 * A chunk as the master remembers it; where it is, the chunkservers know (§2.6.2).
 *
 * @param index in its file, counted from 0
 * @param raised the highest version that a replica may have been told to take; 0 before the first
 * @param settled the highest version that mutations were allowed in; 0 before the first. A replica
 *     with this version or a higher one has every byte that was acknowledged, see {@code
 *     NewVersion}
 */
public record ChunkEntry(long handle, long fileId, int index, long raised, long settled)
    implements KryoMessage {

  ChunkEntry raisedTo(long version) {
    if (version <= raised) {
      throw new IllegalStateException(this + " cannot be raised to " + version);
    }
    return new ChunkEntry(handle, fileId, index, version, settled);
  }

  ChunkEntry settledAt(long version) {
    if (version != raised) {
      throw new IllegalStateException(this + " cannot be settled at " + version);
    }
    return new ChunkEntry(handle, fileId, index, raised, version);
  }

  /**
   * The lowest version of a good replica. Version 0 stands for one that the master has only heard
   * of, and that may be gone.
   */
  public long leastGood() {
    return Math.max(1, settled);
  }

  /** Whether mutations were ever allowed. */
  public boolean isNew() {
    return settled == 0;
  }
}
