package dev.troupe.raft.version;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * One node's standing, for another.
 *
 * @param from the address of the sender's ActorSystem
 * @param asks whether the sender wants the receiver's standing too
 */
@Growing
@InternalApi
public record VersionReport(String from, Standing standing, boolean asks) implements KryoMessage {}
