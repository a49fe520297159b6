package dev.troupe.app.metrics;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.RemotingCounters;
import io.micrometer.core.instrument.MeterRegistry;

/** What a node's systems have sent and got over Pekko's remoting, and what waits for it. */
public final class RemotingMeters {

  private RemotingMeters() {}

  /** Shows a node's counters in a registry. */
  public static void bind(MeterRegistry registry, ClusterNode node) {
    var meters = new Meters<>(registry, "troupe.remoting.", node::remotingCounters);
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
    meters.gauge(
        "waiting.bytes", "Bytes that wait for Pekko's remoting", RemotingCounters::waitingBytes);
  }
}
