package dev.troupe.zookeeper.port;

import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Packet;
import dev.troupe.zookeeper.protocol.Request;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.List;

/** Cuts one connection's bytes into requests, as long as the port has space for them. */
final class Inbound {
  /** Why no further request was taken. */
  enum Stop {
    /** All bytes are taken. */
    EMPTY,
    /** The rest of a frame is missing. */
    PARTIAL,
    /** Requests must be answered first, of this connection or of others. */
    NO_ROOM,
    /** A length cannot be one of this protocol. */
    GARBAGE
  }

  private static final int MAX_UNANSWERED = 2048;

  /** What a request takes beside its own bytes. */
  private static final int OVERHEAD = 256;

  /** A request that is too long is passed over and refused, up to this length. */
  private static final int MAX_SKIPPED = 128 << 20;

  private final Budget budget;
  private final int maxBytes;
  private final SaslExchange sasl;
  private final UserCheck users;
  private final ArrayDeque<Integer> unanswered = new ArrayDeque<>();
  private long held;
  private boolean frameCounted;
  private int toSkip;
  private int skippedXid;

  Inbound(Budget budget, int maxBytes, SaslExchange sasl, UserCheck users) {
    this.budget = budget;
    this.maxBytes = maxBytes;
    this.sasl = sasl;
    this.users = users;
  }

  Stop read(ByteBuf in, List<Packet> packets) {
    while (in.isReadable()) {
      if (toSkip > 0) {
        skip(in, packets);
        continue;
      }
      if (in.readableBytes() < Integer.BYTES) {
        return Stop.PARTIAL;
      }
      int length = in.getInt(in.readerIndex());
      if (length < RequestReader.HEADER_BYTES || length > MAX_SKIPPED) {
        return Stop.GARBAGE;
      }
      int kept = length > maxBytes ? RequestReader.HEADER_BYTES : length;
      if (!frameCounted && !count(kept + OVERHEAD)) {
        return Stop.NO_ROOM;
      }
      if (in.readableBytes() < Integer.BYTES + kept) {
        return Stop.PARTIAL;
      }
      frameCounted = false;
      ByteBuf frame = in.skipBytes(Integer.BYTES).readSlice(kept);
      if (kept == length) {
        Packet packet = RequestReader.packet(frame, sasl);
        packets.add(new Packet(packet.xid(), users.check(packet.request())));
      } else {
        skippedXid = frame.readInt();
        toSkip = length - kept;
      }
    }
    return toSkip > 0 ? Stop.PARTIAL : Stop.EMPTY;
  }

  private void skip(ByteBuf in, List<Packet> packets) {
    int here = Math.min(toSkip, in.readableBytes());
    in.skipBytes(here);
    toSkip -= here;
    if (toSkip == 0) {
      packets.add(new Packet(skippedXid, new Request.Invalid(ErrorCode.MARSHALLING_ERROR)));
    }
  }

  /** A frame counts from its first bytes on, so that many half requests cannot fill the heap. */
  private boolean count(int bytes) {
    if (unanswered.size() >= MAX_UNANSWERED || !budget.allows(held, bytes)) {
      return false;
    }
    unanswered.add(bytes);
    held += bytes;
    budget.add(bytes);
    frameCounted = true;
    return true;
  }

  /** The reply to the oldest request is on its way. */
  void answered() {
    int bytes = unanswered.remove();
    held -= bytes;
    budget.add(-bytes);
  }

  void release() {
    budget.add(-held);
    held = 0;
    unanswered.clear();
  }
}
