package dev.troupe.app.metrics;

import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;

/**
 * All that a node measures, as Prometheus reads it. One for each ActorSystem of a node, so counters
 * begin at zero with it, which Prometheus expects of a restart.
 */
public final class NodeMetrics implements AutoCloseable {

  /** The form of {@link #text}. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private final RaftMeters raft = new RaftMeters(registry);
  private final MultiGauge ready =
      MultiGauge.builder("troupe.service.ready")
          .description("1 if this node's part of a service can serve clients")
          .register(registry);
  private final MultiGauge degraded =
      MultiGauge.builder("troupe.service.degraded")
          .description(
              "1 if a service refuses ordinary work or has lost something; its health says why")
          .register(registry);

  /** Measures the JVM from now on. */
  public NodeMetrics() {
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ClassLoaderMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    collections.bindTo(registry);
  }

  /** For what else is measured. */
  public MeterRegistry registry() {
    return registry;
  }

  /**
   * The present values in Prometheus' text format.
   *
   * @param groups how the node's members stand
   * @param services whether each service that the node plays can serve its clients, by name
   */
  public synchronized String text(List<RaftStatus> groups, Map<String, Boolean> services) {
    raft.show(groups);
    show(ready, services);
    return registry.scrape(CONTENT_TYPE);
  }

  /** Notes for the next {@link #text} whether each service is degraded. */
  public synchronized void showDegraded(Map<String, Boolean> services) {
    show(degraded, services);
  }

  private static void show(MultiGauge gauge, Map<String, Boolean> services) {
    gauge.register(
        services.entrySet().stream()
            .map(it -> MultiGauge.Row.of(Tags.of("service", it.getKey()), it.getValue() ? 1 : 0))
            .toList(),
        true);
  }

  /** Measures no more; harmless a second time. */
  @Override
  public void close() {
    collections.close();
    registry.close();
  }
}
