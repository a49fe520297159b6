package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * Names the writes that a client has sent to several partitions at once, so that a server can take
 * them to its disk with one sync. They are still not atomic.
 */
@InternalApi
public record Bundle(long id, List<Integer> partitions) implements KryoMessage {}
