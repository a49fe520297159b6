package dev.troupe.frangipani.lock;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.time.Duration;
import org.apache.pekko.annotation.InternalApi;

/**
 * A row of the clerk table.
 *
 * @param nonce drawn by the clerk for this mount
 * @param slot names its log; no other row has it
 * @param recoverer the lease of the workstation that replays its log; 0 if none does
 */
@InternalApi
public record Lease(
    long id, long nonce, int slot, Address clerk, Duration length, boolean expired, long recoverer)
    implements KryoMessage {
  /** As in the paper, the disk has so many logs (§3). */
  public static final int SLOTS = 256;

  Lease recoveredBy(long other) {
    return new Lease(id, nonce, slot, clerk, length, true, other);
  }
}
