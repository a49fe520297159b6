package dev.troupe.tx.site;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import java.util.Map;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The last transactions that a site has committed, for clients whose answer was lost. Presumed
 * abort would tell them that these had aborted, and they would run them again. Immutable.
 */
public record RecentCommits(TreePMap<Long, TxId> byNumber, TreePSet<TxId> ids) {
  public static final RecentCommits NONE = of(Map.of());

  public static RecentCommits of(Map<Long, TxId> byNumber) {
    return new RecentCommits(TreePMap.from(byNumber), TreePSet.from(byNumber.values()));
  }

  long count() {
    return byNumber.isEmpty() ? 0 : byNumber.lastKey();
  }

  public RecentCommits with(TxId id, int kept) {
    TreePMap<Long, TxId> more = byNumber.plus(count() + 1, id);
    return more.size() <= kept
        ? new RecentCommits(more, ids.plus(id))
        : new RecentCommits(
            more.minusFirstEntry(), ids.plus(id).minus(more.firstEntry().getValue()));
  }

  /** Of a transaction whose ticket the site no longer holds. */
  public Answer outcome(TxId id, Ticket ticket, Refused ifAborted) {
    if (ids.contains(id)) {
      return new Done();
    }
    boolean allSinceAreKept = count() - byNumber.size() <= ticket.commits();
    return allSinceAreKept
        ? ifAborted
        : new Refused(
            Reason.UNKNOWN_OUTCOME, "the outcome of " + id + " is beyond troupe.tx.kept-outcomes");
  }
}
