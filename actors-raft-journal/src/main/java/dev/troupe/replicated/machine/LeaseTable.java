package dev.troupe.replicated.machine;

import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Acquire;
import dev.troupe.replicated.protocol.GroupMessage.Done;
import dev.troupe.replicated.protocol.GroupMessage.Expire;
import dev.troupe.replicated.protocol.GroupMessage.Granted;
import dev.troupe.replicated.protocol.GroupMessage.Leases;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.Release;
import dev.troupe.replicated.protocol.GroupMessage.Renew;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The leases that are held. No clock is read here: {@code LeaseExpirer} says when one is over. */
final class LeaseTable {
  private final KeyValueStore store;

  LeaseTable(KeyValueStore store) {
    this.store = store;
  }

  GroupMessage acquire(Acquire request, long index) {
    Granted held = of(request.lease());
    if (held == null || isOf(held, request.holder(), request.attempt() - 1)) {
      return put(new Granted(request, index, index));
    }
    return held.request().equals(request)
        ? held
        : new Refused(true, request.lease() + " is held by " + held.request().owner());
  }

  GroupMessage renew(Renew renew, long index) {
    Granted held = of(renew.lease());
    if (held == null || held.token() != renew.token()) {
      return new Refused(true, renew.lease() + " has expired");
    }
    return put(new Granted(held.request(), held.token(), index));
  }

  Done release(Release release) {
    return endIf(release.lease(), held -> isOf(held, release.holder(), release.attempt()));
  }

  Done expire(Expire expire) {
    return endIf(expire.lease(), held -> held.version() == expire.version());
  }

  Leases all() {
    List<Granted> all = new ArrayList<>();
    store.scan(
        Table.LEASES.begin(),
        Table.LEASES.end(),
        (key, value) -> all.add(Wire.read(Granted.class, value)));
    return new Leases(all);
  }

  private static boolean isOf(Granted held, long holder, long upToAttempt) {
    return held.request().holder() == holder && held.request().attempt() <= upToAttempt;
  }

  private Done endIf(String lease, Predicate<Granted> condition) {
    Granted held = of(lease);
    if (held != null && condition.test(held)) {
      store.delete(Table.LEASES.key(lease));
    }
    return new Done();
  }

  private Granted of(String lease) {
    return Wire.read(Granted.class, store.get(Table.LEASES.key(lease)));
  }

  private Granted put(Granted granted) {
    store.put(Table.LEASES.key(granted.request().lease()), Wire.bytes(granted));
    return granted;
  }
}
