package dev.troupe.gfs.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * Names data that was pushed to chunkservers and waits there for the order to write it (§3.2).
 *
 * @param client a name that no other client has
 * @param number counted by that client
 */
public record DataId(String client, long number) implements KryoMessage {}
