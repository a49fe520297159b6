package dev.troupe.aurora.session;

import dev.troupe.aurora.session.SqlMessage.Piece;
import dev.troupe.net.Address;
import dev.troupe.net.ResendBackoff;
import java.io.ByteArrayOutputStream;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The link to a session of another node. It counts time in ticks, which do not pile up while this
 * process stands still.
 */
final class RemoteLink implements Link {
  private static final int REPEAT_TICKS = 3;

  /** A former writer that still answers will tell how the call has ended, so it is heard out. */
  private static final int GRACE_TICKS = 12;

  private final Peers peers;
  private final long id;
  private final Address to;
  private final long timeoutTicks;
  private long ticket;
  private long number;
  private long ticks;
  private String broken;
  private Pending pending;

  private static final class Pending {
    final byte[] request;
    final BooleanSupplier worthWaiting;
    final Consumer<Outcome> replyTo;
    final ByteArrayOutputStream reply = new ByteArrayOutputStream();
    int received;
    int silentTicks;
    boolean sent;
    boolean cancelled;

    Pending(byte[] request, BooleanSupplier worthWaiting, Consumer<Outcome> replyTo) {
      this.request = request;
      this.worthWaiting = worthWaiting;
      this.replyTo = replyTo;
    }
  }

  RemoteLink(Peers peers, long id, Address to, long timeoutTicks) {
    this.peers = peers;
    this.id = id;
    this.to = to;
    this.timeoutTicks = timeoutTicks;
  }

  @Override
  public Runnable call(Call call, BooleanSupplier worthWaiting, Consumer<Outcome> replyTo) {
    Pending next = new Pending(peers.codec().toBytes(call), worthWaiting, replyTo);
    start(next).run();
    return () -> cancel(next);
  }

  /** This and the like return what remains to be done without the lock: the caller's code. */
  private synchronized Runnable start(Pending next) {
    pending = next;
    number++;
    if (broken != null) {
      return lose(broken);
    }
    return next.worthWaiting.getAsBoolean() ? transmit() : lose(departed());
  }

  private synchronized void cancel(Pending call) {
    if (pending == call) {
      call.cancelled = true;
      transmit();
    }
  }

  private Runnable transmit() {
    Pending call = pending;
    if (ticket == 0) {
      send(new SqlMessage.Open(id, peers.self()));
    } else if (call.received < call.request.length) {
      call.sent = true;
      Piece piece = Piece.of(call.request, call.received);
      send(new SqlMessage.Request(id, ticket, peers.self(), number, call.cancelled, piece));
    } else {
      send(new SqlMessage.Fetch(id, number, call.reply.size(), call.cancelled));
    }
    return () -> {};
  }

  synchronized Runnable receive(SqlMessage message) {
    if (message instanceof SqlMessage.Gone) {
      return lose("the node " + to.node() + " has restarted, or serves too many sessions");
    } else if (pending == null) {
      return () -> {};
    }
    pending.silentTicks = 0;
    if (message instanceof SqlMessage.Opened opened && ticket == 0) {
      ticket = opened.ticket();
      return transmit();
    } else if (message instanceof SqlMessage.Received it && it.call() == number) {
      boolean goesOn = it.bytes() > pending.received && it.bytes() < pending.request.length;
      pending.received = Math.max(pending.received, it.bytes());
      return goesOn ? transmit() : () -> {};
    } else if (message instanceof SqlMessage.Reply it && it.call() == number) {
      return take(it.piece());
    }
    return () -> {};
  }

  private Runnable take(Piece piece) {
    Pending call = pending;
    if (piece.offset() != call.reply.size()) {
      return () -> {};
    }
    call.received = call.request.length;
    call.reply.writeBytes(piece.bytes());
    if (piece.end() < piece.total()) {
      return transmit();
    }
    pending = null;
    return () -> call.replyTo.accept(decode(call.reply.toByteArray()));
  }

  private Outcome decode(byte[] reply) {
    try {
      return (Outcome) peers.codec().fromBytes(reply);
    } catch (RuntimeException e) {
      return new Outcome.Lost("the reply cannot be read: " + e.getMessage(), true);
    }
  }

  synchronized Runnable tick() {
    if (++ticks % REPEAT_TICKS == 0 && ticket != 0) {
      send(new SqlMessage.Alive(id, peers.self(), pending == null ? number : number - 1));
    }
    if (pending == null) {
      return () -> {};
    } else if (!pending.worthWaiting.getAsBoolean()
        && (!pending.sent || pending.silentTicks >= GRACE_TICKS)) {
      return lose(departed());
    } else if (++pending.silentTicks > timeoutTicks) {
      return lose("the node " + to.node() + " does not answer");
    }
    boolean isDue =
        pending.silentTicks % REPEAT_TICKS == 0
            && ResendBackoff.isDueAfter(pending.silentTicks / REPEAT_TICKS);
    return isDue ? transmit() : () -> {};
  }

  private String departed() {
    return "the node " + to.node() + " is away, or no longer the writer";
  }

  synchronized Runnable lose(String why) {
    Pending call = pending;
    pending = null;
    if (broken == null) {
      broken = why;
      peers.links().remove(id);
      send(new SqlMessage.Close(id));
    }
    return call == null ? () -> {} : () -> call.replyTo.accept(new Outcome.Lost(why, call.sent));
  }

  @Override
  public void close() {
    lose("the session is closed").run();
  }

  private void send(SqlMessage message) {
    peers.network().send(to, message);
  }
}
