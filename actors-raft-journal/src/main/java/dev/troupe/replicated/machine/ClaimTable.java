package dev.troupe.replicated.machine;

import dev.troupe.replicated.Wire;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Active;
import dev.troupe.replicated.protocol.GroupMessage.Claim;
import dev.troupe.replicated.protocol.GroupMessage.Refused;
import dev.troupe.replicated.protocol.GroupMessage.WithToken;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Which node runs each singleton. A token is the index of its claim, so tokens only grow. */
final class ClaimTable {
  private static final Comparator<Claim> AGE =
      Comparator.comparingLong(Claim::term).thenComparingLong(Claim::attempt);

  private final KeyValueStore store;

  /** Spares each write and each confirmation of a singleton a look into the store. */
  private final Map<String, Active> known = new HashMap<>();

  ClaimTable(KeyValueStore store) {
    this.store = store;
  }

  /** A deposed leader's claim may reach the log by way of its successor, and must not unseat it. */
  Active claim(Claim claim, long index) {
    if (find(claim.singleton()) instanceof Active active
        && AGE.compare(claim, active.claim()) <= 0) {
      return active;
    }
    Active next = new Active(claim, index);
    store.put(Table.CLAIMS.key(claim.singleton()), Wire.bytes(next));
    known.put(claim.singleton(), next);
    return next;
  }

  GroupMessage find(String singleton) {
    Active active =
        known.computeIfAbsent(
            singleton, name -> Wire.read(Active.class, store.get(Table.CLAIMS.key(name))));
    return active != null ? active : new Refused(false, "no node has started " + singleton);
  }

  Optional<GroupMessage> refusalOf(WithToken request) {
    if (find(request.singleton()) instanceof Active active && request.token() < active.token()) {
      return Optional.of(
          new Refused(
              true,
              "%s runs at %s with token %s; refused token %s"
                  .formatted(
                      request.singleton(),
                      active.claim().address(),
                      active.token(),
                      request.token())));
    }
    return Optional.empty();
  }
}
