package dev.troupe.tx;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Refused;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Why the last transactions ended at a site. It spares a late request locks that nobody would free
 * before the time limit; safety does not depend on it.
 */
final class Ended {
  static final Refused IN_ORDER = new Refused(Reason.CONFLICT, "the transaction has ended");

  private static final int KEPT = 4096;

  private final Map<TxId, Refused> reasons = new LinkedHashMap<>();
  private final int kept;

  Ended() {
    this(KEPT);
  }

  Ended(int kept) {
    this.kept = kept;
  }

  void add(TxId id, Refused why) {
    reasons.putIfAbsent(id, why);
    if (reasons.size() > kept) {
      reasons.remove(reasons.keySet().iterator().next());
    }
  }

  boolean has(TxId id) {
    return reasons.containsKey(id);
  }

  /** Why a transaction may not begin at a site that has so many. */
  Optional<Refused> objection(TxId id, Site site, int open, TxSettings settings) {
    if (open >= settings.maxTransactions()) {
      return Optional.of(
          new Refused(Reason.BUSY, site.id() + " is at the limit troupe.tx.max-transactions"));
    }
    return Optional.ofNullable(reasons.get(id));
  }

  Refused why(TxId id, Site site) {
    return reasons.getOrDefault(
        id, new Refused(Reason.CONFLICT, site.id() + " has lost the transaction, as at a restart"));
  }

  static Refused wounded(Site site) {
    return new Refused(Reason.CONFLICT, "an older transaction needed its lock at " + site.id());
  }

  static Refused clientLost(Site site) {
    return new Refused(
        Reason.UNAVAILABLE,
        site.id() + " has ended the transaction, as its client's node is unreachable");
  }

  static Refused overTime(Site site) {
    return new Refused(
        Reason.TIMED_OUT,
        "the transaction was open, or waited for a lock, at "
            + site.id()
            + " for longer than troupe.tx.time-limit");
  }
}
