package dev.troupe.app.metrics;

import dev.troupe.journal.JournalMetrics;
import dev.troupe.journal.TroupeJournal;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/** What a node's journal has done, and what waits for its disk. */
public final class JournalMeters {

  private JournalMeters() {}

  /** Shows a journal's counters in a registry. */
  public static void bind(MeterRegistry registry, TroupeJournal journal) {
    var meters = new Meters<>(registry, "troupe.journal.", journal::metrics);
    meters.count("syncs", "Syncs that acknowledged a request", JournalMetrics::syncs);
    meters.count("writes", "Acknowledged atomic writes", JournalMetrics::writes);
    meters.count("events", "Events in acknowledged writes", JournalMetrics::events);
    meters.count("written.bytes", "Log bytes of acknowledged writes", JournalMetrics::bytes);
    meters.count("refused", "Failed writes and deletes", JournalMetrics::refused);
    meters.count("reopened", "Times the journal reopened its files", JournalMetrics::reopened);
    var times = new Meters<>(registry, "troupe.journal.", journal::syncTimes);
    times.count(
        "sync.seconds",
        "Time that the syncs and their writes have taken",
        it -> it.total().toNanos() / 1e9);
    times.count("syncs.slow", "Syncs that took more than a second", it -> it.slow());
    meters.gauge(
        "queue.requests", "Requests that wait for the writer", JournalMetrics::queueLength);
    meters.gauge("queue.bytes", "Bytes that wait for the writer", JournalMetrics::queueBytes);
    for (JournalMetrics.State state : JournalMetrics.State.values()) {
      Gauge.builder("troupe.journal.state", journal, of -> of.metrics().state() == state ? 1 : 0)
          .description("1 for the journal's state: open, full, reopening, damaged or closed")
          .tag("state", state.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }
}
