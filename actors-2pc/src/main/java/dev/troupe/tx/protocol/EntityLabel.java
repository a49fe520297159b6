package dev.troupe.tx.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * Stands beside an entity's stream, and in the row of each of its timers.
 *
 * @param exists null while a vote puts that in doubt
 */
public record EntityLabel(String entityId, Boolean exists) implements KryoMessage {}
