package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.Command.Op;
import dev.troupe.craq.protocol.CraqMessage.Answer;
import dev.troupe.craq.protocol.CraqMessage.Done;
import dev.troupe.craq.protocol.CraqMessage.Forgotten;
import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.Write;
import java.util.List;
import java.util.Optional;

/** Turns each request to the head into one write, and deletes expired and evicted items. */
final class Sequencer {
  /** Few enough that a lowered cap does not hold up the members' thread. */
  private static final int EVICTIONS_AT_ONCE = 64;

  private final Member member;
  private final Host host;
  private final ChainLog log;
  private final Evictor evictor;
  private Optional<Key> swept = Optional.empty();
  private long sweepAt;

  Sequencer(Member member) {
    this.member = member;
    this.host = member.host;
    this.log = member.log;
    this.evictor = new Evictor(member);
    this.sweepAt = host.now() + host.random().nextLong(host.settings().sweepEvery().toNanos());
  }

  /**
   * Begins a term with an empty write, unless the log ends in this head's own. That write replaces
   * whatever a successor holds and this member has lost or never got.
   */
  void onEntry() {
    log.confirm(log.last());
    if (!member.chain.paused() && log.termAt(log.last()) != member.replica.term) {
      member.replica.term = host.random().nextLong(1, Long.MAX_VALUE);
      append(
          new Write(
              log.last() + 1,
              null,
              Result.of(Result.Status.DONE),
              null,
              null,
              false,
              log.newestTotals()));
    }
  }

  /** The router repeats a request that is dropped here. */
  void onRequest(Request request) {
    Caller caller = request.caller();
    if (log.isPending(caller) || log.sessions().isOver(caller)) {
      return;
    }
    Result known = log.sessions().result(caller);
    if (known != null) {
      member.reply(caller, again(request, known));
    } else if (takesWrites()) {
      long now = host.clock().wallMillis();
      clearIfDue(now);
      host.meters().writes.increment();
      decide(caller, request.command(), now);
      evict(EVICTIONS_AT_ONCE + request.size() / Write.Totals.ROW_BYTES, now);
    }
  }

  private Answer again(Request request, Result result) {
    if (!request.caller().wantsItem() || !result.isDone()) {
      return new Done(result, null);
    }
    Item item = log.stored(request.command().key());
    return item != null && item.token() == result.token()
        ? new Done(result, item)
        : new Forgotten();
  }

  /** A chain with nothing pending always may, so that a stalled one holds up no other. */
  private boolean takesWrites() {
    return !member.chain.paused()
        && (log.last() == log.committed()
            || host.meters().pendingBytes.get() < host.settings().maxPendingBytes());
  }

  private void decide(Caller caller, Command command, long now) {
    long number = log.last() + 1;
    Item old = command.key() == null ? null : log.newest(command.key());
    if (old != null && old.isExpired(now)) {
      host.meters().expired.increment();
    }
    HeadRules rules = new HeadRules(number, caller, log.newestTotals(), now, isFull());
    append(rules.decide(command, old));
  }

  private void append(Write write) {
    member.append(List.of(write.inTerm(member.replica.term)));
    log.confirm(log.last());
    member.advance();
  }

  private void evict(long max, long now) {
    evictor.evict(
        max,
        key -> {
          host.meters().evicted.increment();
          decide(null, Command.of(Op.DELETE, key, null), now);
        });
  }

  private boolean isFull() {
    Lease lease = host.lease().get();
    return lease != null
        && !lease.full().isEmpty()
        && lease.full().stream().anyMatch(member.chain::has);
  }

  private void clearIfDue(long now) {
    if (log.newestTotals().isClearDue(now)) {
      decide(null, Command.of(Op.FLUSH, null, Expiry.NOW), now);
    }
  }

  void onTick() {
    if (takesWrites()) {
      long now = host.clock().wallMillis();
      clearIfDue(now);
      evict(EVICTIONS_AT_ONCE, now);
      if (host.now() - sweepAt >= 0) {
        sweep(now);
      }
    }
  }

  long idleNanos() {
    if (log.totals().clearAtMillis() != 0 || evictor.exceedsShare()) {
      return 0;
    }
    return log.totals().items() == 0 ? Alarm.NEVER : sweepAt - host.now();
  }

  /** Frees the space of expired items that nobody reads, and hurries while it finds many. */
  private void sweep(long now) {
    Page page = log.page(swept, host.settings().batchBytes() / 4);
    swept = page.next();
    int expired = 0;
    for (Entry entry : page.entries()) {
      Item newest = entry.item().isExpired(now) ? log.newest(entry.key()) : null;
      if (newest != null && newest.isExpired(now)) {
        decide(null, Command.of(Op.DELETE, entry.key(), null), now);
        expired++;
      }
    }
    if (expired * 10 <= page.entries().size()) {
      sweepAt = host.now() + host.settings().sweepEvery().toNanos();
    }
  }
}
