package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * How far the chunkservers are from being equally full (§4.3).
 *
 * @param done whether the master has nothing more to move
 * @param bytesToMove about how many bytes lie beyond the threshold; 0 if the disks are balanced
 * @param movedChunks since the master was asked to balance
 * @param movedBytes of those chunks
 * @param remark what the master waits for, or why it is done though bytes are left; else empty
 */
@InternalApi
@Growing
public record Balancing(
    boolean done, long bytesToMove, long movedChunks, long movedBytes, String remark)
    implements KryoMessage {}
