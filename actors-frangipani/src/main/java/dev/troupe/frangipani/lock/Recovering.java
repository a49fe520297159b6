package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Holding;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Reported;
import dev.troupe.frangipani.lock.LockMessage.Request;
import dev.troupe.frangipani.lock.LockMessage.Step;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * The lock server learns from the clerks which locks earlier servers have granted (§6). It queues
 * requests, but grants and revokes nothing.
 */
final class Recovering extends InEpoch {
  /** The leases of earlier servers whose locks are still unknown. */
  private final Set<Long> unreported;

  Recovering(LockServer server, Clerks clerks, LockTable locks, Collection<Long> earlier) {
    super(server, clerks, locks);
    unreported = new HashSet<>(earlier);
  }

  @Override
  InEpoch onStep(long lease, Step step) {
    if (step instanceof Holding holding) {
      locks.onHolding(lease, holding);
    } else if (step instanceof Request request) {
      locks.onRequest(lease, request);
    } else if (step instanceof Release release) {
      locks.onRelease(lease, release);
    } else if (step instanceof Reported) {
      return onLocksKnown(lease);
    }
    return this;
  }

  @Override
  InEpoch onClosed(long lease) {
    locks.close(lease);
    return onLocksKnown(lease);
  }

  private InEpoch onLocksKnown(long lease) {
    unreported.remove(lease);
    if (!unreported.isEmpty()) {
      return this;
    }
    locks.names().forEach(locks::grantOrRevoke);
    return new Serving(server, clerks, locks);
  }
}
