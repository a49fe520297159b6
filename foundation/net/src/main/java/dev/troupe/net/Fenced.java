package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * A message of a sender that moves from node to node. A {@link DataLane} delivers what is inside,
 * unless it has seen a higher token of that sender.
 */
@InternalApi
public record Fenced(String sender, long token, KryoMessage message) implements KryoMessage {}
