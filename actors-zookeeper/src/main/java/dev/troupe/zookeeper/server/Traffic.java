package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.ServerReport;

/** Counts the requests and replies of a connection or of a server. */
final class Traffic {
  private long received;
  private long sent;
  private long answered;
  private long totalNanos;
  private long minNanos;
  private long maxNanos;

  void received(int packets) {
    received += packets;
  }

  void sent(int packets) {
    sent += packets;
  }

  void answered(long nanos) {
    minNanos = answered++ == 0 ? nanos : Math.min(minNanos, nanos);
    maxNanos = Math.max(maxNanos, nanos);
    totalNanos += nanos;
  }

  void reset() {
    received = 0;
    sent = 0;
    answered = 0;
    totalNanos = 0;
    minNanos = 0;
    maxNanos = 0;
  }

  ServerReport.Packets report() {
    double mean = answered == 0 ? 0 : totalNanos / 1e6 / answered;
    return new ServerReport.Packets(received, sent, minNanos / 1e6, mean, maxNanos / 1e6);
  }
}
