package dev.troupe.app.metrics;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.RemotingCounters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToLongFunction;
import org.apache.pekko.annotation.InternalApi;

/** What a node's systems have sent and got over Pekko's remoting, and what waits for it. */
@InternalApi
public final class RemotingMeters {
  private static final String PREFIX = "troupe.remoting.";

  private final MeterRegistry registry;
  private final ClusterNode node;

  private RemotingMeters(MeterRegistry registry, ClusterNode node) {
    this.registry = registry;
    this.node = node;
  }

  /** Shows a node's counters in a registry. */
  public static void bind(MeterRegistry registry, ClusterNode node) {
    RemotingMeters meters = new RemotingMeters(registry, node);
    meters.count(
        "received.messages",
        "Messages from other members over Pekko's remoting, without Raft's",
        RemotingCounters::messagesIn);
    meters.count(
        "sent.messages",
        "Messages handed to Pekko's remoting, without Raft's",
        RemotingCounters::messagesOut);
    meters.count(
        "dropped.messages",
        "Messages lost on this side: too large, no receiver, or waited too long",
        RemotingCounters::dropped);
    meters.count(
        "lost.envelopes",
        "Batches of messages that other members sent and that did not come",
        RemotingCounters::lostEnvelopes);
    Gauge.builder(PREFIX + "waiting.bytes", node, of -> of.remotingCounters().waitingBytes())
        .description("Bytes that wait for Pekko's remoting")
        .register(registry);
  }

  private void count(String name, String meaning, ToLongFunction<RemotingCounters> number) {
    FunctionCounter.builder(PREFIX + name, node, of -> number.applyAsLong(of.remotingCounters()))
        .description(meaning)
        .register(registry);
  }
}
