package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Holding;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Request;
import dev.troupe.frangipani.lock.LockMessage.Step;

/** The lock server knows every holder, so each request and release leads to grants or revokes. */
final class Serving extends InEpoch {
  Serving(LockServer server, Clerks clerks, LockTable locks) {
    super(server, clerks, locks);
  }

  @Override
  InEpoch onStep(long lease, Step step) {
    if (step instanceof Request request) {
      locks.onRequest(lease, request);
      locks.grantOrRevoke(request.lock());
    } else if (step instanceof Release release) {
      locks.onRelease(lease, release);
      locks.grantOrRevoke(release.lock(), release.blocks());
    } else if (step instanceof Holding holding) {
      locks.onHolding(lease, holding);
    }
    return this;
  }

  @Override
  InEpoch onClosed(long lease) {
    locks.close(lease).forEach(locks::grantOrRevoke);
    return this;
  }
}
