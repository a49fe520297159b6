package dev.troupe.cluster;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the messages on Pekko's remoting, and tells the log of faults once in a while. */
final class RemotingMeter {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterNetwork.class);
  private static final long QUIET_NANOS = Duration.ofSeconds(10).toNanos();

  final LongAdder messagesIn = new LongAdder();
  final LongAdder messagesOut = new LongAdder();
  final LongAdder dropped = new LongAdder();
  final LongAdder lostEnvelopes = new LongAdder();
  final AtomicLong waitingBytes = new AtomicLong();

  private final AtomicLong quietUntil = new AtomicLong(System.nanoTime());

  /** A message is dropped for a reason that will not pass by itself. */
  void refused(Object receiver, String why) {
    dropped.increment();
    long due = quietUntil.get();
    long now = System.nanoTime();
    if (now - due >= 0 && quietUntil.compareAndSet(due, now + QUIET_NANOS)) {
      LOG.warn("A message to {} is dropped: {}", receiver, why);
    }
  }

  RemotingCounters counters() {
    return new RemotingCounters(
        messagesIn.sum(),
        messagesOut.sum(),
        dropped.sum(),
        lostEnvelopes.sum(),
        waitingBytes.get());
  }
}
