package dev.troupe.gfs.master.chunks;

import dev.troupe.net.Address;
import java.util.List;

/**
 * The lease of a chunk as the master sees it (§3.1). Nothing hangs on its end but whether a client
 * is sent to its primary: what keeps an old primary from finishing a mutation is the version, see
 * {@link NewVersion}. The master counts it from when it heard from the primary, and the primary
 * from when it last asked, so the primary's ends first.
 *
 * @param replicas all of the version; none if the former master granted it
 */
record HeldLease(
    long version, long length, Address primary, List<Address> replicas, long endNanos) {

  boolean isOver(long nanos) {
    return nanos - endNanos >= 0;
  }

  HeldLease extended(long newEndNanos) {
    return new HeldLease(version, length, primary, replicas, newEndNanos);
  }
}
