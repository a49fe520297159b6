package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Report;
import dev.troupe.craq.CraqStatus.State;
import dev.troupe.craq.Write.Totals;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What {@link CraqCounters} shows, and the two sums that bound the heap. */
final class Meters {
  final LongAdder cleanReads = new LongAdder();
  final LongAdder dirtyReads = new LongAdder();
  final LongAdder routedReads = new LongAdder();
  final LongAdder writes = new LongAdder();
  final LongAdder expired = new LongAdder();
  final LongAdder evicted = new LongAdder();
  final LongAdder repeats = new LongAdder();
  final LongAdder failures = new LongAdder();
  final LongAdder resent = new LongAdder();
  final LongAdder syncs = new LongAdder();
  final LongAdder copiedBytes = new LongAdder();
  final AtomicLong pendingBytes = new AtomicLong();
  final AtomicLong waitingBytes = new AtomicLong();

  /** The lease may be null. */
  CraqCounters read(Lease lease) {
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
