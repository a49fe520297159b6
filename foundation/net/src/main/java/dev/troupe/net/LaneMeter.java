package dev.troupe.net;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts the messages of a lane, and the bytes that wait to be sent. */
final class LaneMeter {

  private final AtomicLong waitingBytes = new AtomicLong();
  private final LongAdder messagesIn = new LongAdder();
  private final LongAdder bytesIn = new LongAdder();
  private final LongAdder messagesOut = new LongAdder();
  private final LongAdder bytesOut = new LongAdder();
  private final LongAdder dropped = new LongAdder();

  /** A message has come from another process. */
  void in(int bytes) {
    messagesIn.increment();
    bytesIn.add(bytes);
  }

  /** A message waits for a socket. */
  void waits(int bytes) {
    waitingBytes.addAndGet(bytes);
  }

  /** A socket has taken a message that has waited, or it is lost. */
  void waitsNoMore(int bytes, boolean sent) {
    waitingBytes.addAndGet(-bytes);
    if (sent) {
      messagesOut.increment();
      bytesOut.add(bytes);
    } else {
      dropped();
    }
  }

  /** A message is lost. */
  void dropped() {
    dropped.increment();
  }

  long waitingBytes() {
    return waitingBytes.get();
  }

  LaneCounters counters(int connections) {
    return new LaneCounters(
        messagesIn.sum(),
        bytesIn.sum(),
        messagesOut.sum(),
        bytesOut.sum(),
        dropped.sum(),
        connections,
        waitingBytes.get());
  }
}
