package dev.troupe.gfs;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;

/**
 * How far a chunkserver is with handing its chunks over to the others; see {@link Gfs#retire}.
 *
 * @param node its name
 * @param mayLeave whether no file needs it, so that it may be switched off for good. That stays so
 *     until {@link Gfs#endRetirement}
 * @param chunks that it has still to hand over
 * @param bytes of these chunks
 * @param obstacle why it cannot finish until somebody acts, for people; empty if nothing is in the
 *     way. The master goes on by itself when the obstacle is gone
 * @param remark what it waits for at the moment, or that too few chunkservers stay for all
 *     replicas; empty if there is nothing to say
 */
@Growing
public record Retirement(
    String node, boolean mayLeave, int chunks, long bytes, String obstacle, String remark)
    implements KryoMessage {}
