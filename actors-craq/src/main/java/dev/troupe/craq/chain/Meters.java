package dev.troupe.craq.chain;

import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.CraqStatus.State;
import dev.troupe.craq.protocol.CraqMessage.Report;
import dev.troupe.craq.protocol.Write.Totals;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What {@link CraqCounters} shows, and the two sums that bound the heap. */
public final class Meters {
  final LongAdder cleanReads = new LongAdder();
  final LongAdder dirtyReads = new LongAdder();
  public final LongAdder routedReads = new LongAdder();
  final LongAdder writes = new LongAdder();
  final LongAdder expired = new LongAdder();
  final LongAdder evicted = new LongAdder();
  public final LongAdder repeats = new LongAdder();
  public final LongAdder failures = new LongAdder();
  final LongAdder resent = new LongAdder();
  final LongAdder syncs = new LongAdder();
  final LongAdder copiedBytes = new LongAdder();
  final AtomicLong pendingBytes = new AtomicLong();
  public final AtomicLong waitingBytes = new AtomicLong();

  /** The lease may be null. */
  public CraqCounters read(Lease lease) {
    List<Totals> held =
        (lease == null ? List.<Replica>of() : lease.replicas())
            .stream()
                .map(replica -> replica.report)
                .filter(report -> report.hasCopy() && report.state() != State.JOINING)
                .map(Report::totals)
                .toList();
    return new CraqCounters(
        cleanReads.sum(),
        dirtyReads.sum(),
        routedReads.sum(),
        writes.sum(),
        expired.sum(),
        evicted.sum(),
        repeats.sum(),
        failures.sum(),
        resent.sum(),
        syncs.sum(),
        copiedBytes.sum(),
        pendingBytes.get(),
        held.size(),
        held.stream().mapToLong(Totals::items).sum(),
        held.stream().mapToLong(Totals::bytes).sum());
  }
}
