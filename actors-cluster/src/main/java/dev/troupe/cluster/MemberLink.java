package dev.troupe.cluster;

import dev.troupe.cluster.Envelope.Ask;
import dev.troupe.cluster.Envelope.Piece;
import dev.troupe.cluster.Envelope.Receipt;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The way to one member over Pekko's remoting. What waits leaves in one envelope, and a large
 * message in several. Artery drops what overflows its queue, and Raft's heartbeats wait in the same
 * queue: so only a window of envelopes is under way, which the member's receipts move on.
 */
final class MemberLink {
  static final int WINDOW = 1 << 20;

  /** An envelope counts as no less, so the window holds 256: a twelfth of Artery's queue. */
  static final int MIN_WEIGHT = 4 << 10;

  /** While the window is full: an ask or its receipt may have been lost. */
  static final Duration PROBE_EVERY = Duration.ofMillis(250);

  private static final int ASK_AFTER = WINDOW / 4;

  /** What a message takes beside its bytes and its actor's name, in memory and in an envelope. */
  private static final int OVERHEAD = 64;

  /**
   * What the links of a node share.
   *
   * @param soon packs the envelopes; what is sent until it does shares one
   * @param later runs a task after {@link #PROBE_EVERY}
   */
  record World(
      RemotingLimits limits,
      RemotingMeter meter,
      ActorRef<Receipt> receipts,
      Executor soon,
      Executor later) {}

  private record Waiting(String actor, byte[] bytes) {
    int overhead() {
      return OVERHEAD + 3 * actor.length();
    }

    int weight() {
      return overhead() + bytes.length;
    }
  }

  private final World world;
  private final long id;
  private final Consumer<Envelope> remoting;

  // Guarded by this.
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long waitingBytes;
  private int offset; // of the first that waits, so much has left
  private int held; // so many wait for the beat: all that wait, or none
  private String beatsAt; // for the next envelope
  private long envelopes;
  private long sent; // this and the next two are positions: sums of envelopes' weights
  private long asked;
  private long confirmed;
  private boolean flushing;
  private boolean probedLately;
  private int unansweredProbes;

  MemberLink(World world, long id, Consumer<Envelope> remoting) {
    this.world = world;
    this.id = id;
    this.remoting = remoting;
  }

  long id() {
    return id;
  }

  /** Drops the message if too much waits already. */
  void send(String actor, byte[] bytes) {
    if (add(new Waiting(actor, bytes))) {
      flushSoon();
    } else {
      world.meter().dropped.increment();
    }
  }

  private synchronized boolean add(Waiting message) {
    if (waitingBytes >= world.limits().maxWaitingBytes()
        || world.meter().waitingBytes.get() >= world.limits().maxAllWaitingBytes()) {
      return false;
    }
    waiting.add(message);
    count(message.weight());
    held = 0;
    return true;
  }

  /**
   * Keeps a heartbeat until {@link #release} or the next other message, so the order stays. A
   * second one for the same actor shows that the beat is late, and does not wait.
   *
   * @param self see {@link Envelope#beatsAt}
   */
  void hold(String actor, byte[] bytes, String self) {
    synchronized (this) {
      boolean waits =
          held == waiting.size() && waiting.stream().noneMatch(it -> it.actor().equals(actor));
      beatsAt = self;
      if (!add(new Waiting(actor, bytes))) {
        world.meter().dropped.increment();
      } else if (waits) {
        held = waiting.size();
      }
    }
    flushSoon();
  }

  /** False, and sends nothing, unless held heartbeats can take the message along at once. */
  boolean sendWithHeld(String actor, byte[] bytes) {
    synchronized (this) {
      if (held == 0 || isWindowFull() || !add(new Waiting(actor, bytes))) {
        return false;
      }
    }
    flushSoon();
    return true;
  }

  void release() {
    synchronized (this) {
      held = 0;
    }
    flushSoon();
  }

  void on(Receipt receipt) {
    synchronized (this) {
      if (receipt.position() <= confirmed) {
        return;
      }
      confirmed = receipt.position();
      unansweredProbes = 0;
    }
    flushSoon();
  }

  synchronized void dropWaiting() {
    world.meter().dropped.add(waiting.size());
    waiting.clear();
    count(-waitingBytes);
    offset = 0;
    held = 0;
    unansweredProbes = 0;
  }

  private void flushSoon() {
    synchronized (this) {
      if (flushing || !hasWork()) {
        return;
      }
      flushing = true;
    }
    world.soon().execute(this::flush);
  }

  /** One thread at a time, which keeps the order; and without the lock, so no sender waits. */
  private void flush() {
    for (Envelope envelope = next(); envelope != null; envelope = next()) {
      remoting.accept(envelope);
    }
  }

  private boolean hasWork() {
    return waiting.size() > held && (!isWindowFull() || !probedLately);
  }

  private boolean isWindowFull() {
    return sent - confirmed >= WINDOW;
  }

  /** Null ends the flush. */
  private synchronized Envelope next() {
    flushing = hasWork();
    if (!flushing) {
      return null;
    }
    return isWindowFull() ? probe() : pack();
  }

  private Envelope pack() {
    List<Piece> pieces = new ArrayList<>();
    int max = world.limits().envelopeBytes();
    int weight = 0;
    while (!waiting.isEmpty() && (pieces.isEmpty() || weight + waiting.peek().weight() <= max)) {
      Waiting first = waiting.element();
      Piece piece = cut(first, max - first.overhead());
      pieces.add(piece);
      weight += first.overhead() + piece.bytes().length;
    }
    sent += Math.max(weight, MIN_WEIGHT);
    String offer = beatsAt;
    beatsAt = null;
    return new Envelope(id, ++envelopes, pieces, sent - asked >= ASK_AFTER ? ask() : null, offer);
  }

  private Piece cut(Waiting first, int max) {
    byte[] all = first.bytes();
    int from = offset;
    offset = Math.min(all.length, from + max);
    byte[] some = offset - from == all.length ? all : Arrays.copyOfRange(all, from, offset);
    if (offset == all.length) {
      offset = 0;
      count(-waiting.remove().weight());
      world.meter().messagesOut.increment();
    }
    return new Piece(first.actor(), all.length, from, some);
  }

  private Ask ask() {
    asked = sent;
    return new Ask(world.receipts(), new Receipt(id, sent));
  }

  /** Has no number of its own: its loss is none of a message, and tears no large one. */
  private Envelope probe() {
    probedLately = true;
    world.later().execute(this::afterProbe);
    return new Envelope(id, envelopes, List.of(), ask(), null);
  }

  private void afterProbe() {
    synchronized (this) {
      probedLately = false;
      if (isWindowFull()
          && PROBE_EVERY.multipliedBy(++unansweredProbes).compareTo(world.limits().giveUpAfter())
              >= 0) {
        dropWaiting();
      }
    }
    flushSoon();
  }

  private void count(long bytes) {
    waitingBytes += bytes;
    world.meter().waitingBytes.addAndGet(bytes);
  }
}
