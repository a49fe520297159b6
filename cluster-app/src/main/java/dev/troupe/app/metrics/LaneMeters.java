package dev.troupe.app.metrics;

import dev.troupe.net.DataLane;
import dev.troupe.net.LaneCounters;
import io.micrometer.core.instrument.MeterRegistry;

/** What went over a node's data lane, and what waits for it. */
public final class LaneMeters {

  private LaneMeters() {}

  /** Shows a lane's counters in a registry. */
  public static void bind(MeterRegistry registry, DataLane lane) {
    var meters = new Meters<>(registry, "troupe.lane.", lane::counters);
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
}
