package dev.troupe.frangipani.petal;

import dev.troupe.kryo.KryoMessage;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * Which leases are over. Leases are numbered from 1, and one that is over stays so.
 *
 * @param serial greater in a later state of the lock server
 */
@InternalApi
public record Leases(long serial, long highest, List<Long> live) implements KryoMessage {
  public static final Leases NONE = new Leases(0, 0, List.of());

  public boolean isOver(long lease) {
    return lease <= highest && !live.contains(lease);
  }
}
