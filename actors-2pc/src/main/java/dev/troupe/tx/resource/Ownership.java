package dev.troupe.tx.resource;

import static dev.troupe.tx.xa.BranchXid.UNMARKED;

import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSettings;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.protocol.TxMessage.Identity;
import dev.troupe.tx.xa.BranchXid;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which of a database's prepared branches a participant may presume to abort: those of its own
 * coordinator. Other applications may have a site of the same name in that database.
 *
 * <p>It holds the branches that were listed and that the participant has not taken.
 */
final class Ownership {

  /** {@code overdue}: still prepared after a time in which a live owner ends a branch. */
  private record Sighting(BranchXid xid, long deadline, boolean overdue) {}

  private final TxSetup setup;
  private Map<TxId, Sighting> listed = new TreeMap<>();

  /** Kept when they vanish, as that is a heuristic outcome if they turn out to be ours. */
  private final Map<TxId, BranchXid> atStart = new TreeMap<>();

  private boolean scanned;
  private Identity coordinator;

  Ownership(TxSetup setup) {
    this.setup = setup;
  }

  /** Empty until the coordinator has answered. */
  Optional<Identity> coordinator() {
    return Optional.ofNullable(coordinator);
  }

  void onIdentity(Identity told) {
    coordinator = told;
  }

  /** Returns the branches that have become overdue. */
  List<TxId> onScan(List<BranchXid> prepared) {
    TxSettings settings = setup.settings();
    Duration timeout = Collections.max(List.of(settings.timeLimit(), settings.voteTimeout()));
    Map<TxId, Sighting> before = listed;
    listed = new TreeMap<>();
    for (BranchXid xid : prepared) {
      Sighting last = before.get(xid.id());
      long deadline = last == null ? setup.after(timeout) : last.deadline();
      listed.put(xid.id(), new Sighting(xid, deadline, setup.isOver(deadline)));
      if (!scanned) {
        atStart.put(xid.id(), xid);
      }
    }
    scanned = true;
    return before.keySet().stream()
        .filter(id -> !before.get(id).overdue() && isOverdue(id))
        .toList();
  }

  /** The branches about which the coordinator is to be asked. */
  List<BranchXid> own() {
    return Stream.concat(atStart.values().stream(), listed.values().stream().map(Sighting::xid))
        .distinct()
        .filter(xid -> isOwn(xid.mark()) || (xid.mark() == UNMARKED && mayBeOwn(xid.id())))
        .toList();
  }

  boolean isOwn(long mark) {
    return coordinator != null && mark != UNMARKED && mark == coordinator.number();
  }

  /**
   * Nothing tells whose an unmarked branch is, and an abort leaves no record. So it counts as ours
   * only if our coordinator and an earlier incarnation can have made it, and nobody else comes for
   * it.
   */
  private boolean mayBeOwn(TxId id) {
    return coordinator != null
        && coordinator.ranWithout()
        && atStart.containsKey(id)
        && isOverdue(id);
  }

  private boolean isOverdue(TxId id) {
    return listed.containsKey(id) && listed.get(id).overdue();
  }

  /** The branch, if it was seen. The participant answers for it from here on. */
  Optional<BranchXid> take(TxId id) {
    Optional<BranchXid> first = Optional.ofNullable(atStart.remove(id));
    return Optional.ofNullable(listed.remove(id)).map(Sighting::xid).or(() -> first);
  }

  /** All but those that another coordinator is just deciding. */
  List<Unfinished> unfinished() {
    return listed.values().stream()
        .filter(one -> one.overdue() || coordinator == null || one.xid().mark() == UNMARKED)
        .map(Sighting::xid)
        .map(xid -> new Unfinished(xid.id(), false, xid.id().bornMillis(), List.of(owner(xid))))
        .toList();
  }

  private static String owner(BranchXid xid) {
    return "coordinator#" + (xid.mark() == UNMARKED ? "unknown" : BranchXid.text(xid.mark()));
  }
}
