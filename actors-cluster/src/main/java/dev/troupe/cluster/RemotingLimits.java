package dev.troupe.cluster;

import com.typesafe.config.Config;
import java.time.Duration;

/**
 * The bounds of the path over Pekko's remoting. They follow those of the data lane, so that a
 * message fares alike on both.
 *
 * @param maxWaitingBytes for one member
 * @param maxAllWaitingBytes for all together
 * @param envelopeBytes far below Artery's frame, which would drop a larger one
 * @param giveUpAfter so long without a receipt, what waits is dropped
 */
record RemotingLimits(
    long maxMessageBytes,
    long maxWaitingBytes,
    long maxAllWaitingBytes,
    int envelopeBytes,
    Duration giveUpAfter) {
  private static final int ENVELOPE_BYTES = 64 << 10;
  private static final int HEAP_SHARE = 16;

  static RemotingLimits of(Config config) {
    long waiting = config.getBytes("troupe.net.max-waiting-bytes");
    long frame = config.getBytes("pekko.remote.artery.advanced.maximum-frame-size");
    return new RemotingLimits(
        config.getBytes("troupe.net.max-message-bytes"),
        waiting,
        Math.max(waiting, Runtime.getRuntime().maxMemory() / HEAP_SHARE),
        (int) Math.min(ENVELOPE_BYTES, frame / 2),
        config.getDuration("troupe.net.connect-within").multipliedBy(2));
  }

  String tooLarge(int bytes) {
    return "it takes " + bytes + " bytes, more than troupe.net.max-message-bytes";
  }
}
