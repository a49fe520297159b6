package dev.troupe.tx;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * A transaction that a site cannot end by itself.
 *
 * @param committed true at the coordinator, which waits for acknowledgements; false at a
 *     participant, which has voted Yes and is in doubt, and at a coordinator that waits for
 *     entities to take an abort
 * @param waitsFor names of sites, and TYPE/ID of entities
 */
public record Unfinished(TxId id, boolean committed, long sinceMillis, List<String> waitsFor)
    implements KryoMessage {}
