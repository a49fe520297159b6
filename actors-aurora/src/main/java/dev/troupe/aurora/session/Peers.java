package dev.troupe.aurora.session;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.concurrent.ConcurrentMap;

/**
 * How this node talks to the sessions of others.
 *
 * @param self the address of its {@link SqlHost}
 * @param links its open ones, by their numbers
 */
record Peers(
    Network network, Address self, KryoCodec codec, ConcurrentMap<Long, RemoteLink> links) {}
