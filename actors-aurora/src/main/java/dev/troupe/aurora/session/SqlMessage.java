package dev.troupe.aurora.session;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import java.util.Arrays;

/**
 * What a {@link RemoteLink} and its {@link LinkEnd} say to each other. The client draws the link's
 * number, numbers its calls, and repeats each message until it is answered.
 */
sealed interface SqlMessage extends SqlHost.Command, KryoMessage {
  long link();

  /** From the client. */
  sealed interface ToEnd extends SqlMessage {}

  @Growing
  record Open(long link, Address replyTo) implements ToEnd {}

  /** A late {@link Open} may make a second end, whose other ticket keeps old calls out. */
  @Growing
  record Opened(long link, long ticket) implements SqlMessage {}

  /** Each piece but the last is answered by {@link Received}. So is a repeat of a running call. */
  @Growing
  record Request(long link, long ticket, Address replyTo, long call, boolean cancelled, Piece piece)
      implements ToEnd, Bulk {
    @Override
    public boolean carriesData() {
      return piece.isLarge();
    }
  }

  @Growing
  record Received(long link, long call, int bytes) implements SqlMessage {}

  /** Asks for a piece of the reply, or whether the call still runs. */
  @Growing
  record Fetch(long link, long call, int offset, boolean cancelled) implements ToEnd {}

  @Growing
  record Reply(long link, long call, Piece piece) implements SqlMessage, Bulk {
    @Override
    public boolean carriesData() {
      return piece.isLarge();
    }
  }

  /** The client lives, and has the replies up to this call. */
  @Growing
  record Alive(long link, Address replyTo, long answered) implements ToEnd {}

  @Growing
  record Close(long link) implements ToEnd {}

  /** The node does not know this link, or no longer. */
  @Growing
  record Gone(long link) implements SqlMessage {}

  /** A part of a serialized {@link Call} or {@link Outcome}, which may not fit one message. */
  @SuppressWarnings("ArrayRecordComponent") // Only the network reads it.
  record Piece(int offset, int total, byte[] bytes) {
    private static final int MAX_BYTES = 512 << 10;

    static Piece of(byte[] whole, int offset) {
      int end = Math.min(whole.length, offset + MAX_BYTES);
      return new Piece(offset, whole.length, Arrays.copyOfRange(whole, offset, end));
    }

    int end() {
      return offset + bytes.length;
    }

    boolean isLarge() {
      return bytes.length > 32 << 10;
    }
  }
}
