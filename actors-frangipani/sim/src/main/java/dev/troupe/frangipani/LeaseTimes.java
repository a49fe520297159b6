package dev.troupe.frangipani;

import dev.troupe.frangipani.lock.LockMessage.Renew;
import dev.troupe.frangipani.lock.LockMessage.Renewed;
import dev.troupe.frangipani.lock.LockMessage.Unmount;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Until when, in true time, each workstation may trust its lease and so its cache. */
final class LeaseTimes {
  private record Renewal(long nonce, long sentNanos) {}

  private record Promise(long nonce, Duration until) {}

  private final Map<Renewal, Duration> sent = new HashMap<>();
  private final Map<Long, Promise> byLease = new HashMap<>();
  private final Set<Long> unmounted = new HashSet<>();

  private final Map<Address, Set<Long>> noncesByClerk = new HashMap<>();
  private final Map<String, Integer> lostByNode = new HashMap<>();

  /** How often the node's workstations have asked for a further lease. */
  int lostAt(String node) {
    return lostByNode.getOrDefault(node, 0);
  }

  void onSend(KryoMessage message, Duration now) {
    if (message instanceof Renew renew) {
      Set<Long> nonces = noncesByClerk.computeIfAbsent(renew.from(), clerk -> new HashSet<>());
      if (nonces.add(renew.nonce()) && nonces.size() > 1) {
        lostByNode.merge(renew.from().node(), 1, Integer::sum);
      }
      sent.putIfAbsent(new Renewal(renew.nonce(), renew.sentNanos()), now);
    } else if (message instanceof Unmount unmount) {
      unmounted.add(unmount.nonce());
    } else if (message instanceof Renewed renewed) {
      long nonce = renewed.lease().nonce();
      Duration trusted = renewed.lease().length().multipliedBy(3).dividedBy(4);
      Duration until = sent.get(new Renewal(nonce, renewed.sentNanos())).plus(trusted);
      byLease.merge(
          renewed.lease().id(),
          new Promise(nonce, until),
          (old, next) -> next.until().compareTo(old.until()) > 0 ? next : old);
    }
  }

  boolean isTrusted(long lease, Duration now) {
    Promise promise = byLease.get(lease);
    return promise != null
        && !unmounted.contains(promise.nonce())
        && now.compareTo(promise.until()) < 0;
  }
}
