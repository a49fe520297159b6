package dev.troupe.shards;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * A transaction that a group has not finished.
 *
 * @param committed the group is its coordinator, and waits for acknowledgements; else it holds or
 *     awaits locks, and waits for the decision
 * @param sinceMillis in the group's log time
 * @param waitsFor groups
 */
public record InDoubt(
    TransactionId id, String group, boolean committed, long sinceMillis, List<String> waitsFor)
    implements KryoMessage {}
