package dev.troupe.gfs;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * Names data that was pushed to chunkservers and waits there for the order to write it (§3.2).
 *
 * @param client a name that no other client has
 * @param number counted by that client
 */
@InternalApi
public record DataId(String client, long number) implements KryoMessage {}
