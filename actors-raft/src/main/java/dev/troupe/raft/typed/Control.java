package dev.troupe.raft.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Troupe's own frames among a behavior's requests. Each looks like a query whose manifest has the
 * length -1.
 */
enum Control {
  /** Stands in the log for a command that the leader has rejected, with the reason. */
  REJECTION(0),
  /** Has every member take a snapshot. The reply is the entry's index. */
  TAKE_SNAPSHOT(1),
  /** Asks whether a snapshot has reached an index. */
  HAS_SNAPSHOT(2);

  private static final int MARK_AT = 1 + Integer.BYTES;
  private static final int HEAD = MARK_AT + Integer.BYTES + 1;

  /** An exception's message may quote the whole input. */
  private static final int LONGEST_TEXT = 2_000;

  private final byte code;

  Control(int code) {
    this.code = (byte) code;
  }

  byte[] frame(String text) {
    byte[] body = text.substring(0, Math.min(text.length(), LONGEST_TEXT)).getBytes(UTF_8);
    return ByteBuffer.allocate(HEAD + body.length)
        .put(Tagged.QUERY)
        .putInt(0)
        .putInt(-1)
        .put(code)
        .put(body)
        .array();
  }

  static Optional<Control> of(byte[] frame) {
    boolean marked =
        Tagged.is(Tagged.QUERY, frame)
            && frame.length >= HEAD
            && ByteBuffer.wrap(frame).getInt(MARK_AT) == -1;
    return marked
        ? Stream.of(values()).filter(control -> control.code == frame[HEAD - 1]).findFirst()
        : Optional.empty();
  }

  static String text(byte[] frame) {
    return new String(frame, HEAD, frame.length - HEAD, UTF_8);
  }
}
