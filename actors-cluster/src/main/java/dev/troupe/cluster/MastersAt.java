package dev.troupe.cluster;

import dev.troupe.kryo.KryoMessage;

/** The leader of the masters' group tells the other nodes that it has the masters. */
record MastersAt(String node, long term) implements KryoMessage {}
