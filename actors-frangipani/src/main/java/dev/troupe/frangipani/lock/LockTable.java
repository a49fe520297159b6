package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Holding;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Request;
import dev.troupe.frangipani.lock.LockMessage.Revoke;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Who holds each lock, and who waits for it, first come first served. In the server's memory alone.
 * This is the server's side of request, grant, revoke and release; {@link LockState} is the
 * clerk's.
 */
final class LockTable {
  private static final class Claim {
    final long lease;
    Mode held = Mode.NONE;
    Mode wanted = Mode.NONE;
    Mode toldToKeep = Mode.EXCLUSIVE;

    Claim(long lease) {
      this.lease = lease;
    }
  }

  private final Map<Long, List<Claim>> locks = new HashMap<>();
  private final BiConsumer<Long, Step> toClerk;

  LockTable(BiConsumer<Long, Step> toClerk) {
    this.toClerk = toClerk;
  }

  /** Puts the clerk at the end of the lock's queue. */
  void onRequest(long lease, Request request) {
    Claim claim = claim(request.lock(), lease);
    claim.wanted = request.mode();
    locks.get(request.lock()).remove(claim);
    locks.get(request.lock()).add(claim);
  }

  void onRelease(long lease, Release release) {
    Claim claim = claim(release.lock(), lease);
    // Else a grant has crossed the release, and the clerk holds what that grant says.
    if (claim.held == release.from()) {
      claim.held = release.to();
    }
    dropEmptyClaims(release.lock());
  }

  void onHolding(long lease, Holding holding) {
    claim(holding.lock(), lease).held = holding.mode();
  }

  /** Frees all locks of a lease whose log needs no replay, and returns their names. */
  List<Long> close(long lease) {
    List<Long> freed = new ArrayList<>();
    locks.forEach(
        (lock, claims) -> {
          if (claims.removeIf(claim -> claim.lease == lease)) {
            freed.add(lock);
          }
        });
    freed.forEach(this::dropEmptyClaims);
    return freed;
  }

  private Claim claim(long lock, long lease) {
    List<Claim> claims = locks.computeIfAbsent(lock, unknown -> new ArrayList<>(1));
    for (Claim claim : claims) {
      if (claim.lease == lease) {
        return claim;
      }
    }
    claims.add(new Claim(lease));
    return claims.get(claims.size() - 1);
  }

  private void dropEmptyClaims(long lock) {
    List<Claim> claims = locks.get(lock);
    claims.removeIf(claim -> claim.held == Mode.NONE && claim.wanted == Mode.NONE);
    if (claims.isEmpty()) {
      locks.remove(lock);
    }
  }

  /** Grants the requests in their order, up to the first one that needs a revoke. */
  void grantOrRevoke(long lock) {
    grantOrRevoke(lock, List.of());
  }

  /** The blocks of a release are current only until the next writer, so the server keeps none. */
  void grantOrRevoke(long lock, List<Put> blocks) {
    List<Claim> claims = locks.getOrDefault(lock, List.of());
    for (Claim claim : claims) {
      if (claim.wanted != Mode.NONE) {
        if (revokeFor(claim, lock, claims)) {
          return;
        }
        claim.held = claim.wanted;
        claim.wanted = Mode.NONE;
        claim.toldToKeep = Mode.EXCLUSIVE;
        toClerk.accept(
            claim.lease,
            new Grant(
                lock,
                claim.held,
                claims.stream().filter(other -> other.held != Mode.NONE).count() == 1,
                blocks));
      }
    }
  }

  /** True if a holder is in the way. */
  private boolean revokeFor(Claim first, long lock, List<Claim> claims) {
    Mode keep = first.wanted.tolerated();
    boolean conflict = false;
    for (Claim other : claims) {
      if (other.lease != first.lease && !keep.covers(other.held)) {
        conflict = true;
        if (!keep.covers(other.toldToKeep)) {
          other.toldToKeep = keep;
          toClerk.accept(other.lease, new Revoke(lock, keep));
        }
      }
    }
    return conflict;
  }

  List<Long> names() {
    return List.copyOf(locks.keySet());
  }

  int size() {
    return locks.size();
  }
}
