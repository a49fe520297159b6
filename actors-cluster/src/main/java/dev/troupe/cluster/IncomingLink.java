package dev.troupe.cluster;

import dev.troupe.cluster.Envelope.Piece;
import java.util.function.BiConsumer;

/** The far end of a {@link MemberLink}: notices lost envelopes, and joins large messages. */
final class IncomingLink {
  private final RemotingLimits limits;
  private final RemotingMeter meter;
  private final BiConsumer<String, byte[]> messages;

  private long last; // number of an envelope; 0 before the first
  private byte[] joined; // null unless a large message has begun, and nothing of it is lost
  private int filled;

  /** With what takes each whole message, and the name of its actor. */
  IncomingLink(RemotingLimits limits, RemotingMeter meter, BiConsumer<String, byte[]> messages) {
    this.limits = limits;
    this.meter = meter;
    this.messages = messages;
  }

  void on(Envelope envelope) {
    if (envelope.pieces().isEmpty() || envelope.number() <= last) {
      return; // a probe, or the rest of a connection that a later one has overtaken
    }
    if (last > 0 && envelope.number() > last + 1) {
      meter.lostEnvelopes.add(envelope.number() - last - 1);
      joined = null;
    }
    last = envelope.number();
    envelope.pieces().forEach(this::on);
  }

  private void on(Piece piece) {
    if (piece.offset() == 0) {
      begin(piece);
    }
    if (joined == null || piece.offset() != filled || piece.bytes().length > space()) {
      return;
    }
    if (joined != piece.bytes()) {
      System.arraycopy(piece.bytes(), 0, joined, filled, piece.bytes().length);
    }
    filled += piece.bytes().length;
    if (space() == 0) {
      byte[] whole = joined;
      joined = null;
      messages.accept(piece.actor(), whole);
    }
  }

  private void begin(Piece first) {
    filled = 0;
    if (first.length() < 0 || first.length() > limits.maxMessageBytes()) {
      joined = null;
      meter.refused(first.actor(), limits.tooLarge(first.length()));
    } else {
      joined = first.length() == first.bytes().length ? first.bytes() : new byte[first.length()];
    }
  }

  private int space() {
    return joined.length - filled;
  }
}
