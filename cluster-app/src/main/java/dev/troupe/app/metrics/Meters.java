package dev.troupe.app.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Registers a service's meters, which read their numbers from one source. */
public record Meters<T>(MeterRegistry registry, String prefix, Supplier<T> source) {

  public void gauge(String name, String meaning, ToDoubleFunction<T> read) {
    Gauge.builder(prefix + name, () -> read.applyAsDouble(source.get()))
        .description(meaning)
        .register(registry);
  }

  /** The registry holds a counter's object weakly, so the function keeps it alive. */
  public void count(String name, String meaning, ToDoubleFunction<T> read) {
    FunctionCounter.builder(prefix + name, this, unused -> read.applyAsDouble(source.get()))
        .description(meaning)
        .register(registry);
  }

  public MultiGauge rows(String name, String meaning) {
    return MultiGauge.builder(prefix + name).description(meaning).register(registry);
  }
}
