package dev.troupe.aurora.session;

import dev.troupe.aurora.session.SqlMessage.Piece;
import dev.troupe.net.Address;
import java.io.ByteArrayOutputStream;

/** The serving side of a {@link RemoteLink}. It runs each call once, and keeps the last reply. */
final class LinkEnd {

  private static final int FORGOTTEN_TICKS = 600;

  final long ticket;
  private final Peers peers;
  private final long link;
  private final Address client;
  private final LocalLink session;
  private long number;
  private ByteArrayOutputStream request = new ByteArrayOutputStream();
  private int received;
  private Runnable cancel;
  private byte[] reply;
  private int silentTicks;

  LinkEnd(Peers peers, SqlMessage.Open open, long ticket, LocalLink session) {
    this.peers = peers;
    this.link = open.link();
    this.client = open.replyTo();
    this.ticket = ticket;
    this.session = session;
  }

  synchronized void receive(SqlMessage.ToEnd message) {
    silentTicks = 0;
    if (message instanceof SqlMessage.Open) {
      peers.network().send(client, new SqlMessage.Opened(link, ticket));
    } else if (message instanceof SqlMessage.Request it && it.call() >= number) {
      if (it.call() > number) {
        number = it.call();
        received = 0;
        reply = null;
      }
      if (it.piece().offset() != received || !take(it.piece())) {
        answer(0);
      }
      cancelIf(it.cancelled());
    } else if (message instanceof SqlMessage.Fetch it && it.call() == number) {
      answer(it.offset());
      cancelIf(it.cancelled());
    } else if (message instanceof SqlMessage.Alive it && it.answered() >= number) {
      reply = null;
    }
  }

  /** Returns whether that was the last piece, and the call now runs. */
  private boolean take(Piece piece) {
    request.writeBytes(piece.bytes());
    received = piece.end();
    if (received < piece.total()) {
      return false;
    }
    Call call = (Call) peers.codec().fromBytes(request.toByteArray());
    request = new ByteArrayOutputStream();
    cancel = session.call(call, () -> true, outcome -> finish(peers.codec().toBytes(outcome)));
    return true;
  }

  private synchronized void finish(byte[] outcome) {
    reply = outcome;
    cancel = null;
    answer(0);
  }

  private void answer(int offset) {
    peers
        .network()
        .send(
            client,
            reply == null
                ? new SqlMessage.Received(link, number, received)
                : new SqlMessage.Reply(link, number, Piece.of(reply, offset)));
  }

  private void cancelIf(boolean wanted) {
    if (wanted && cancel != null) {
      cancel.run();
    }
  }

  /** Takes a silent client's transaction, and a minute later closes. Returns whether it has. */
  synchronized boolean tick(long timeoutTicks) {
    if (++silentTicks >= timeoutTicks && cancel == null) {
      session.tell(Session.Signal.ABANDONED);
    }
    boolean forgotten = silentTicks >= timeoutTicks + FORGOTTEN_TICKS;
    if (forgotten) {
      close();
    }
    return forgotten;
  }

  synchronized void close() {
    cancelIf(true);
    session.close();
  }
}
