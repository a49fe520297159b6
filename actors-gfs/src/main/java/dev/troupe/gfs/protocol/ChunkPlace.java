package dev.troupe.gfs.protocol;

import dev.troupe.gfs.common.PackRange;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.util.List;

/**
 * Where one chunk of a file is.
 *
 * @param index counted from 0
 * @param handle the chunk's permanent number (§2.3)
 * @param version a replica of a lower one is stale (§4.5)
 * @param replicas the chunkservers that are known to have it, in no order; none while the master
 *     has not heard from them. Of a lost chunk, those with a damaged replica
 * @param lost whether the master has given up waiting for a good replica
 * @param lastOn the nodes that last had it, where there are no good replicas and the master knows
 *     them
 * @param packed the part of the chunk that a small file has; null if it has the whole
 */
@Growing
public record ChunkPlace(
    int index,
    long handle,
    long version,
    List<Address> replicas,
    boolean lost,
    List<String> lastOn,
    PackRange packed)
    implements KryoMessage {

  /** Only GFS itself knows packs. */
  public ChunkPlace {}
}
