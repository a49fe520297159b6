package dev.troupe.raft.transport;

import dev.troupe.raft.RaftClock;
import dev.troupe.raft.protocol.MemberProtocol;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The timers of a node's members as one: a wheel that turns ten times in a heartbeat interval, and
 * tells whose time has come. Leaders that share a place beat together, and so fill the same
 * bundles. Any thread may ask; one turns.
 */
public final class TimerWheel {

  /** In a heartbeat interval. */
  static final int TURNS = 10;

  /** Mostly more turns than anybody waits for: what is due later is passed by, and stays. */
  private static final int PLACES = 128;

  private static final int STOPS_AFTER = 2 * TURNS;

  private static final class Ring {
    private final ActorRef<MemberProtocol.Command> member;
    private final MemberProtocol.Timeout message;
    private final long due; // in turns
    private final AtomicBoolean told = new AtomicBoolean();
    private volatile boolean cancelled;

    private Ring(
        ActorRef<MemberProtocol.Command> member, MemberProtocol.Timeout message, long due) {
      this.member = member;
      this.message = message;
      this.due = due;
    }
  }

  /**
   * Where the wheel stands.
   *
   * @param times so often it was turned
   * @param at by the clock; meaningless while it stands still
   */
  private record Turned(long times, long at, boolean standsStill) {}

  private final List<Queue<Ring>> places =
      Stream.<Queue<Ring>>generate(ConcurrentLinkedQueue::new).limit(PLACES).toList();

  private final RaftClock clock;
  private final long turnNanos;
  private final AtomicInteger waiting = new AtomicInteger();
  private volatile Turned turned;
  private long emptySince;

  public TimerWheel(RaftClock clock, Duration heartbeatInterval) {
    this.clock = clock;
    this.turnNanos = turn(heartbeatInterval).toNanos();
    this.turned = new Turned(0, clock.monotonicNanos(), true);
  }

  /** How long a turn takes. */
  public static Duration turn(Duration heartbeatInterval) {
    return Duration.ofNanos(Math.max(1, heartbeatInterval.toNanos() / TURNS));
  }

  /**
   * The member is to be told after a while, which counts from when the wheel was to turn last: so
   * it may be told up to a turn early.
   *
   * @param first is run if nobody else waits: then the wheel may stand still
   * @return what takes it back
   */
  public Runnable add(
      ActorRef<MemberProtocol.Command> member,
      MemberProtocol.Timeout message,
      Duration after,
      Runnable first) {
    long turns = Math.max(1, (after.toNanos() + turnNanos - 1) / turnNanos);
    Turned now = turned;
    Ring ring = new Ring(member, message, now.times() + missed(now) + turns);
    place(ring.due).add(ring);
    if (waiting.getAndIncrement() == 0) {
      first.run();
    }
    if (turned.times() >= ring.due) { // the wheel has passed its place meanwhile, perhaps before it
      ring(place(ring.due));
    }
    return () -> ring.cancelled = true;
  }

  /** Turns that are due and not done, as the wheel is held up. */
  private long missed(Turned now) {
    return now.standsStill() ? 0 : Math.max(0, (clock.monotonicNanos() - now.at()) / turnNanos);
  }

  private Queue<Ring> place(long turn) {
    return places.get((int) (turn % PLACES));
  }

  /** It has stood still, and that time does not count. */
  void begin() {
    turned = new Turned(turned.times(), clock.monotonicNanos(), false);
    emptySince = turned.times();
  }

  /**
   * Turns as far as time has gone on, and tells those whose time has come. Who asks anew meanwhile
   * counts from the end of it: nobody is told twice because the wheel was held up.
   *
   * @return false if it may stand still, as nobody has waited for a while
   */
  boolean turn() {
    Turned last = turned;
    long turns = missed(last);
    long times = last.times() + turns;
    boolean goesOn = waiting.get() > 0 || times - emptySince < STOPS_AFTER;
    turned = new Turned(times, last.at() + turns * turnNanos, !goesOn);
    if (waiting.get() > 0) {
      for (long passed = 1; passed <= Math.min(turns, PLACES); passed++) {
        ring(place(last.times() + passed));
      }
      emptySince = times;
    }
    return goesOn;
  }

  private void ring(Queue<Ring> place) {
    for (Iterator<Ring> rings = place.iterator(); rings.hasNext(); ) {
      Ring ring = rings.next();
      if (ring.due <= turned.times() && !ring.told.getAndSet(true)) {
        rings.remove();
        waiting.decrementAndGet();
        if (!ring.cancelled) {
          ring.member.tell(ring.message);
        }
      }
    }
  }
}
