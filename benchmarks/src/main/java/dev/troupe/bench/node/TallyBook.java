package dev.troupe.bench.node;

import dev.troupe.bench.drive.SocketLink;
import dev.troupe.bench.peer.Tally;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes to a {@link Tally}, and the account of them: no acknowledged one may be missing, and none
 * may be counted twice.
 */
public class TallyBook extends NumberedWrites {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final AtomicLong acknowledged = new AtomicLong();

  /**
   * @param commandBytes the length of a command, at least {@link Tally#MARK}
   */
  public TallyBook(int commandBytes) {
    super(commandBytes);
  }

  /** A new one, as each counts. */
  @Override
  public final long again(long number) {
    return number();
  }

  @Override
  public final byte[] command(long number) {
    return marked(number);
  }

  @Override
  public void acknowledged(long number, long due, long now, byte[] answer) {
    acknowledged.incrementAndGet();
    if (answer.length != Tally.ANSWER || ByteBuffer.wrap(answer).getLong(Long.BYTES) != number) {
      wrong("the answer to " + number + " is that of another command");
    }
  }

  /** How many were acknowledged. */
  public final long acknowledged() {
    return acknowledged.get();
  }

  /**
   * Asks a node how many were executed, once no more are under way.
   *
   * @throws IllegalStateException if acknowledged ones are missing, or any was executed twice
   */
  public final void settle(int frontPort) throws IOException {
    check();
    try (SocketLink link = SocketLink.to(frontPort, PATIENCE)) {
      settle(acknowledged.get(), ByteBuffer.wrap(link.read(new byte[0])).getLong(), sent());
    }
  }

  /** Each was executed once at most, and those that were acknowledged were. */
  static void settle(long acknowledged, long executed, long sent) {
    if (executed < acknowledged || executed > sent) {
      throw new IllegalStateException(
          String.format(
              Locale.ROOT,
              "of %,d writes %,d were acknowledged, but %,d executed",
              sent,
              acknowledged,
              executed));
    }
  }
}
