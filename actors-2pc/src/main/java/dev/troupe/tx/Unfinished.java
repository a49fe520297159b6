package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * A transaction that a site cannot end by itself.
 *
 * @param committed true at the coordinator, which waits for acknowledgements; false at a
 *     participant, which has voted Yes and is in doubt
 * @param waitsFor names of sites
 */
public record Unfinished(TxId id, boolean committed, long sinceMillis, List<String> waitsFor)
    implements KryoMessage {}
