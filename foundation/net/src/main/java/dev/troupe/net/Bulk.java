package dev.troupe.net;

import dev.troupe.kryo.KryoMessage;

/**
 * Marks a message that carries data flow (GFS §3.2): the bytes of files, not words about them. It
 * takes the {@link DataLane} also between the members of a cluster, so that no vote or heartbeat
 * waits behind it. Other messages may overtake it, and it may overtake them.
 */
public interface Bulk {

  /** For a type of which only some messages carry data. */
  default boolean carriesData() {
    return true;
  }

  /** Whether this message is bulk, fenced or not. */
  static boolean is(KryoMessage message) {
    return message instanceof Fenced fenced
        ? is(fenced.message())
        : message instanceof Bulk bulk && bulk.carriesData();
  }
}
