package dev.troupe.app.metrics;

import dev.troupe.net.DataLane;
import dev.troupe.net.LaneCounters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToLongFunction;

/** What went over a node's data lane, and what waits for it. */
public final class LaneMeters {

  private final MeterRegistry registry;
  private final DataLane lane;

  private LaneMeters(MeterRegistry registry, DataLane lane) {
    this.registry = registry;
    this.lane = lane;
  }

  /** Shows a lane's counters in a registry. */
  public static void bind(MeterRegistry registry, DataLane lane) {
    LaneMeters meters = new LaneMeters(registry, lane);
    meters.count("received.messages", "Messages from other processes", LaneCounters::messagesIn);
    meters.count("received.bytes", "Bytes from other processes", LaneCounters::bytesIn);
    meters.count("sent.messages", "Messages handed to connections", LaneCounters::messagesOut);
    meters.count("sent.bytes", "Bytes handed to connections", LaneCounters::bytesOut);
    meters.count(
        "dropped.messages",
        "Messages lost on this side: too large, no receiver, or no connection",
        LaneCounters::dropped);
    meters.gauge("connections", "Open data connections", LaneCounters::connections);
    meters.gauge("waiting.bytes", "Bytes that wait for a socket", LaneCounters::waitingBytes);
  }

  private void count(String name, String meaning, ToLongFunction<LaneCounters> number) {
    FunctionCounter.builder("troupe.lane." + name, lane, of -> number.applyAsLong(of.counters()))
        .description(meaning)
        .register(registry);
  }

  private void gauge(String name, String meaning, ToLongFunction<LaneCounters> number) {
    Gauge.builder("troupe.lane." + name, lane, of -> number.applyAsLong(of.counters()))
        .description(meaning)
        .register(registry);
  }
}
