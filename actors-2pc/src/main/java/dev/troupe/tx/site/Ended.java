package dev.troupe.tx.site;

import dev.troupe.tx.Site;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.protocol.TxMessage.Refused;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Why the last transactions ended at a site. It spares a late request locks that nobody would free
 * before the time limit; safety does not depend on it.
 */
public final class Ended {
  public static final Refused IN_ORDER = new Refused(Reason.CONFLICT, "the transaction has ended");

  private static final int KEPT = 4096;

  private final Map<TxId, Refused> reasons = new LinkedHashMap<>();
  private final int kept;

  public Ended() {
    this(KEPT);
  }

  public Ended(int kept) {
    this.kept = kept;
  }

  public void add(TxId id, Refused why) {
    reasons.putIfAbsent(id, why);
    if (reasons.size() > kept) {
      reasons.remove(reasons.keySet().iterator().next());
    }
  }

  public boolean has(TxId id) {
    return reasons.containsKey(id);
  }

  /** Why a transaction may not begin at a site that has so many. */
  public Optional<Refused> objection(TxId id, Site site, int open, TxSettings settings) {
    if (open >= settings.maxTransactions()) {
      return Optional.of(
          new Refused(Reason.BUSY, site.id() + " is at the limit troupe.tx.max-transactions"));
    }
    return Optional.ofNullable(reasons.get(id));
  }

  public Refused why(TxId id, Site site) {
    return reasons.getOrDefault(
        id, new Refused(Reason.CONFLICT, site.id() + " has lost the transaction, as at a restart"));
  }

  public static Refused wounded(Site site) {
    return new Refused(Reason.CONFLICT, "an older transaction needed its lock at " + site.id());
  }

  public static Refused clientLost(Site site) {
    return new Refused(
        Reason.UNAVAILABLE,
        site.id() + " has ended the transaction, as its client's node is unreachable");
  }

  public static Refused overTime(Site site) {
    return new Refused(
        Reason.TIMED_OUT,
        "the transaction was open, or waited for a lock, at "
            + site.id()
            + " for longer than troupe.tx.time-limit");
  }
}
