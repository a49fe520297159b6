package dev.troupe.app.tx;

import dev.troupe.tx.HostedCoordinator.Backlog;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;

/** The meters of the role {@code tx}. */
public final class TxGauges {
  private TxGauges() {}

  /** They show what the coordinator has said last. */
  public static void bind(MeterRegistry registry, Supplier<Backlog> last) {
    Gauge.builder("troupe.tx.unfinished", () -> last.get().unfinished().size())
        .description("Decided transactions of applications that wait for a participant")
        .register(registry);
    Gauge.builder("troupe.tx.heuristic.outcomes", () -> last.get().heuristics().size())
        .description("Branches that have not ended as decided, until they are dismissed")
        .register(registry);
  }
}
