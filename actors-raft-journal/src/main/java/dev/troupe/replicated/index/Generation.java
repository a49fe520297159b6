package dev.troupe.replicated.index;

import dev.troupe.kryo.KryoMessage;

/** Where a stream stands. See {@link Annex.StreamUpdate}. */
public record Generation(long number, long highest) implements KryoMessage {}
