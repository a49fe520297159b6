package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.rescue.Rescue;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.NodeWorld;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The paper's file server: one actor with its clerk, cache and Petal driver. It is mounted until it
 * is unmounted; when it loses its lease it mounts again, and {@link Reclaim}s what it can.
 */
public final class Workstation {
  private static final Logger LOG = LoggerFactory.getLogger(Workstation.class);

  public interface Command {}

  public enum Unmount implements Command {
    INSTANCE
  }

  private enum Tick implements Command {
    INSTANCE
  }

  private record Received(KryoMessage message) implements Command {}

  private final FrangipaniSettings settings;
  private final NodeWorld world;
  private final Hints hints;
  private final Address self;
  private final Consumer<FrangipaniException> onStop;

  /** The oldest first. */
  private final Set<Call<?>> waiting = new LinkedHashSet<>();

  private final Losses losses;
  private Mount mount;
  private boolean midway;
  private boolean givesUp;
  private long tickedNanos;
  private FrangipaniException end;
  private OptionalLong unmountingSince = OptionalLong.empty();

  private Workstation(
      ActorContext<Command> context,
      FrangipaniSettings settings,
      NodeWorld world,
      Hints hints,
      Optional<String> snapshot,
      Rescue rescue,
      Consumer<FrangipaniException> onStop) {
    this.settings = settings;
    this.world = world;
    this.hints = hints;
    this.onStop = onStop;
    tickedNanos = world.clock().monotonicNanos();
    int names = Math.max(1024, settings.workstation().maxLocks() / 2);
    losses = new Losses(new KnownPaths(names, this::isInUse), rescue);
    self =
        world
            .network()
            .register(
                context.getSelf().path().name(),
                KryoMessage.class,
                context.messageAdapter(KryoMessage.class, Received::new));
    mount =
        snapshot.isPresent()
            ? new SnapshotMount(settings, world, hints, self, snapshot.get())
            : new LiveMount(settings, world, hints, self, losses);
  }

  /** {@code onStop} hears why it has ended: {@link Reason#CLOSED} if nothing was lost. */
  public static Behavior<Command> create(
      FrangipaniSettings settings,
      NodeWorld world,
      Hints hints,
      Optional<String> snapshot,
      Rescue rescue,
      Consumer<FrangipaniException> onStop) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Tick.INSTANCE, settings.lock().tick());
          return Behaviors.setup(
              context ->
                  new Workstation(context, settings, world, hints, snapshot, rescue, onStop)
                      .mounted());
        });
  }

  private Behavior<Command> mounted() {
    return Behaviors.receive(
        (context, command) -> onCommand(command),
        (context, signal) -> signal instanceof PostStop ? onPostStop() : Behaviors.unhandled());
  }

  /**
   * An {@link Error} on a caller's thread goes to that caller, past Pekko, and may leave half an
   * operation.
   */
  private Behavior<Command> onCommand(Command command) {
    if (midway) {
      throw new IllegalStateException("an Error has broken off the last message");
    }
    midway = true;
    if (command instanceof Call<?> call) {
      onCall(call);
    } else if (command instanceof Received received) {
      mount.onMessage(received.message());
    } else if (command instanceof Tick) {
      onTick(world.clock().monotonicNanos());
    } else if (unmountingSince.isEmpty()) {
      unmountingSince = OptionalLong.of(world.clock().monotonicNanos());
      mount.when(waiting::isEmpty, mount::unmount);
    }
    Behavior<Command> next = settle();
    midway = false;
    return next;
  }

  private Behavior<Command> settle() {
    if (mount.end() == null) {
      mount.settle();
    }
    if (mount.end() == null) {
      return Behaviors.same();
    } else if (mount instanceof LiveMount lost
        && (unmountingSince.isEmpty() || (lost.hasUnwritten() && !givesUp))) {
      return leaseLost(lost);
    }
    end = mount.end().at("the file system");
    return Behaviors.stopped();
  }

  /** §6. The calls that wait have changed nothing yet, so they begin again. */
  private Behavior<Command> leaseLost(LiveMount lost) {
    LOG.warn(
        "{} has lost its lease, with {} unwritten bytes, and mounts again",
        self,
        lost.status().dirtyBytes());
    mount = lost.successor(hints, self);
    if (lost.kernel != null) {
      lost.kernel.attachTo(mount);
    }
    List.copyOf(waiting).forEach(call -> call.begin(mount));
    if (unmountingSince.isPresent()) {
      mount.when(waiting::isEmpty, mount::unmount);
    }
    return settle();
  }

  private boolean isInUse(long lock) {
    return mount.isOpen(lock) || mount.cache.isDirty(lock);
  }

  private void onCall(Call<?> call) {
    if (unmountingSince.isPresent()) {
      call.fail(Reason.CLOSED);
      return;
    }
    call.begin(mount);
    if (!call.isOver()) {
      call.sinceNanos = world.clock().monotonicNanos();
      call.onEnd = waiting::remove;
      waiting.add(call);
    }
  }

  /** The time in which this process has stood still counts against no limit. */
  private void excusePause(long now) {
    long pause = now - tickedNanos;
    tickedNanos = now;
    if (pause > settings.lock().lease().toNanos() / 2) {
      waiting.forEach(call -> call.sinceNanos += Math.min(pause, now - call.sinceNanos));
      unmountingSince = unmountingSince.isPresent() ? OptionalLong.of(now) : unmountingSince;
    }
  }

  private void onTick(long now) {
    excusePause(now);
    long limit = settings.workstation().timeLimit().toNanos();
    waiting.stream()
        .takeWhile(call -> now - call.sinceNanos > limit)
        .toList()
        .forEach(call -> call.timeOut(mount.problem()));
    mount.tick(now);
    // With nothing to lose, it is not worth more than the lease that others would wait for.
    long timeout =
        losesChanges() || !waiting.isEmpty() ? limit : settings.lock().lease().toNanos() / 2;
    if (unmountingSince.isPresent() && now - unmountingSince.getAsLong() > timeout) {
      givesUp = true;
      mount.end(losesChanges() ? Reason.LEASE_LOST : Reason.CLOSED);
    }
  }

  private boolean losesChanges() {
    return mount instanceof LiveMount live && live.losesChanges();
  }

  private Behavior<Command> onPostStop() {
    world.network().unregister(self.actor());
    try {
      if (mount instanceof LiveMount live) {
        losses.onStop(live.withChanges());
      }
    } finally {
      onStop.accept(
          end != null
              ? end
              : (losesChanges() ? Reason.LEASE_LOST : Reason.CLOSED)
                  .at("the file system", "its actor has stopped"));
    }
    mount.cache.discard();
    return Behaviors.same();
  }
}
