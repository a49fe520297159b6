package dev.troupe.app.craq;

import dev.troupe.craq.CraqCounters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.apache.pekko.annotation.InternalApi;

/** The meters of a node's chains and of its memcached port. */
@InternalApi
public final class CraqMeters {
  private final MeterRegistry registry;
  private final Supplier<CraqCounters> node;

  private CraqMeters(MeterRegistry registry, Supplier<CraqCounters> node) {
    this.registry = registry;
    this.node = node;
  }

  /** Registers them all. */
  public static void bind(
      MeterRegistry registry,
      Supplier<CraqCounters> node,
      Supplier<Number> connections,
      Supplier<Number> bufferedBytes) {
    CraqMeters meters = new CraqMeters(registry, node);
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
    meters.gauge("chains", "Chains that this node is a member of", () -> node.get().chains());
    meters.gauge("items", "Items in this node's chains", () -> node.get().items());
    meters.gauge("stored.bytes", "Keys and values in this node's chains", () -> node.get().bytes());
    meters.gauge("pending.bytes", "Bytes of uncommitted writes", () -> node.get().pendingBytes());
    meters.gauge("memcached.connections", "Open connections at the memcached port", connections);
    meters.gauge("memcached.buffered.bytes", "Memory that the memcached port holds", bufferedBytes);
  }

  /** The registry holds a counter's object weakly; the gauges keep this one alive. */
  private void count(String name, String meaning, ToDoubleFunction<CraqCounters> read) {
    FunctionCounter.builder("troupe.craq." + name, node, it -> read.applyAsDouble(it.get()))
        .description(meaning)
        .register(registry);
  }

  private void gauge(String name, String meaning, Supplier<Number> read) {
    Gauge.builder("troupe.craq." + name, read).description(meaning).register(registry);
  }
}
