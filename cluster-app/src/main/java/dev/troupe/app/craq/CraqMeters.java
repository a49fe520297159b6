package dev.troupe.app.craq;

import dev.troupe.app.metrics.Meters;
import dev.troupe.craq.CraqCounters;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** The meters of a node's chains and of its memcached port. */
public final class CraqMeters {
  private CraqMeters() {}

  /** Registers them all. */
  public static void bind(
      MeterRegistry registry,
      Supplier<CraqCounters> node,
      Supplier<Number> connections,
      Supplier<Number> bufferedBytes) {
    var meters = new Meters<>(registry, "troupe.craq.", node);
    meters.count("reads.clean", "Reads that a member answered alone", CraqCounters::cleanReads);
    meters.count("reads.dirty", "Reads for which a member asked a tail", CraqCounters::dirtyReads);
    meters.count("reads.routed", "Clients' reads that needed a message", CraqCounters::routedReads);
    meters.count("writes", "Requests that this node's heads decided", CraqCounters::writes);
    meters.count("expired", "Items that this node's heads deleted for age", CraqCounters::expired);
    meters.count("repeats", "Clients' requests that were sent again", CraqCounters::repeats);
    meters.count("failures", "Clients' requests that got no answer", CraqCounters::failures);
    meters.count("resent", "Writes that were sent to a successor again", CraqCounters::resent);
    meters.count("syncs", "Writes to the journal, each for many chains", CraqCounters::syncs);
    meters.count("copied.bytes", "Bytes that joining members received", CraqCounters::copiedBytes);
    meters.gauge("chains", "Chains that this node is a member of", CraqCounters::chains);
    meters.gauge("items", "Items in this node's chains", CraqCounters::items);
    meters.gauge("stored.bytes", "Keys and values in this node's chains", CraqCounters::bytes);
    meters.gauge("pending.bytes", "Bytes of uncommitted writes", CraqCounters::pendingBytes);
    meters.gauge(
        "memcached.connections",
        "Open connections at the memcached port",
        any -> connections.get().doubleValue());
    meters.gauge(
        "memcached.buffered.bytes",
        "Memory that the memcached port holds",
        any -> bufferedBytes.get().doubleValue());
  }
}
