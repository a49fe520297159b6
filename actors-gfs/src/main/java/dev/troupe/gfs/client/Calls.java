package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.common.SharedName;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Tracks a client's requests until they are answered. A request is repeated with the same id, so
 * that whoever is asked does it once.
 */
final class Calls {

  /** Begins a client's name. Some masters show packed files only to such a client. */
  private static final String PREFIX = "gfs-client2-p";

  /** One thing that is waited for. */
  interface Call {
    /** Its answer has come; it is waited for no more, unless {@link #await} is called again. */
    default void onAnswer(Answer answer) {}

    /** The wait has ended without; the same holds. */
    void onWaitOver();
  }

  private record Wait(long untilNanos, long id, Call call) implements Comparable<Wait> {
    @Override
    public int compareTo(Wait other) {
      long later = untilNanos - other.untilNanos;
      return later != 0 ? Long.signum(later) : Long.compare(id, other.id);
    }
  }

  private final GfsClientWorld world;
  private final TimerScheduler<GfsClient.Command> timers;
  private final Address self;
  private final Map<Long, Wait> waits = new HashMap<>();

  /** One timer serves all waits, since most end with an answer long before their time. */
  private final TreeSet<Wait> soonestFirst = new TreeSet<>();

  /** The wait that the timer runs for, which may have ended; null if it does not run. */
  private Wait timed;

  private long lastId;

  /** Registers the actor under a name that no other has, unless it is a {@link SharedName}. */
  Calls(
      GfsClientWorld world,
      ActorContext<GfsClient.Command> context,
      TimerScheduler<GfsClient.Command> timers) {
    this.world = world;
    this.timers = timers;
    String drawn = "%016x%016x".formatted(world.random().nextLong(), world.random().nextLong());
    String name =
        world.random() instanceof SharedName
            ? SharedName.PREFIX + drawn
            : PREFIX + drawn.substring(1);
    this.self =
        world
            .network()
            .register(
                name,
                GfsMessage.ToClient.class,
                context.messageAdapter(GfsMessage.ToClient.class, GfsClient.Heard::new));
  }

  /** Where this actor is reached. */
  Address self() {
    return self;
  }

  /** The number of a new request. */
  long nextId() {
    return ++lastId;
  }

  /** Waits for the answer to a request. */
  void await(long id, Duration wait, Call call) {
    forget(id);
    Wait added = new Wait(world.clock().monotonicNanos() + wait.toNanos(), id, call);
    waits.put(id, added);
    soonestFirst.add(added);
    if (timed == null || added.untilNanos() - timed.untilNanos() < 0) {
      time(added, wait);
    }
  }

  private void time(Wait next, Duration left) {
    timed = next;
    timers.startSingleTimer(GfsClient.Own.WAIT_OVER, left);
  }

  /**
   * Asks a chunkserver.
   *
   * @param request made with the client's address and a number
   * @param times how often the request is sent, each time with the same wait
   * @param onEnd gets the answer, a refusal too, or nothing if none has come
   */
  void ask(
      Address server,
      BiFunction<Address, Long, ? extends KryoMessage> request,
      int times,
      Consumer<Optional<Answer>> onEnd) {
    long id = nextId();
    send(id, server, request.apply(self, id), times, onEnd);
  }

  private void send(
      long id, Address server, KryoMessage request, int times, Consumer<Optional<Answer>> onEnd) {
    world.network().send(server, request);
    await(
        id,
        world.settings().serverWait(),
        new Call() {
          @Override
          public void onAnswer(Answer answer) {
            onEnd.accept(Optional.of(answer));
          }

          @Override
          public void onWaitOver() {
            if (times > 1) {
              send(id, server, request, times - 1, onEnd);
            } else {
              onEnd.accept(Optional.empty());
            }
          }
        });
  }

  /** Does something a little later, when what was refused may work. */
  void pause(Runnable then) {
    after(world.settings().pause(), then);
  }

  /** Does something later. */
  void after(Duration wait, Runnable then) {
    await(nextId(), wait, then::run);
  }

  /** What was waited for has come in another way than as an answer. */
  void forget(long id) {
    Wait wait = waits.remove(id);
    if (wait != null) {
      soonestFirst.remove(wait);
    }
  }

  /** An answer has come; one that nobody waits for is late, and dropped. */
  void hear(Answer answer) {
    Wait wait = waits.remove(answer.id());
    if (wait != null) {
      soonestFirst.remove(wait);
      wait.call().onAnswer(answer);
    }
  }

  /** Ends the waits that the timer has run for, and all others that are due. */
  void waitOver() {
    long now = world.clock().monotonicNanos();
    long until = now - timed.untilNanos() > 0 ? now : timed.untilNanos();
    for (Wait over : List.copyOf(soonestFirst.headSet(new Wait(until, Long.MAX_VALUE, null)))) {
      if (waits.remove(over.id(), over)) {
        soonestFirst.remove(over);
        over.call().onWaitOver();
      }
    }
    timed = null;
    if (!soonestFirst.isEmpty()) {
      Wait next = soonestFirst.first();
      time(next, Duration.ofNanos(Math.max(0, next.untilNanos() - now)));
    }
  }

  /** The actor ends: it is reached no more. */
  void close() {
    world.network().unregister(self.actor());
  }
}
