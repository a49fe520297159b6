package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.annotation.InternalApi;

/**
 * Holds replicas of chunks (§2.3): is {@link ChunkServerRegistering registering} until the master
 * knows it, {@link ChunkServerServing serving}, and {@link ChunkServerDraining draining} before it
 * goes.
 */
public final class ChunkServer {

  /**
   * A disk that cannot be read at the start is tried again soon, before the master gives its
   * replicas up.
   */
  private static final Duration DISK_AGAIN = Duration.ofMillis(500);

  private ChunkServer() {}

  /** What the actor understands; other nodes send {@link ToChunkServer} through the network. */
  public sealed interface Command {}

  /** Ends all that it does as a primary, and takes nothing new; answered when that is done. */
  public record Drain(ActorRef<Done> replyTo) implements Command {}

  /** Something has come through the network. */
  record Received(ToChunkServer message) implements Command {}

  /** Disk work has ended; the actor goes on with this. */
  record Continue(Runnable with) implements Command {}

  enum Timer implements Command {
    TICK,
    OPEN
  }

  /** What a chunkserver is made of. */
  private record Parts(
      ChunkServerSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Map<String, ChunkFiles> folders,
      Executor executor,
      Consumer<ChunkServerStatus> watcher) {}

  /**
   * A chunkserver, reached at its node's network as {@link GfsActors#CHUNK_SERVER}.
   *
   * @param files the folder that is its own
   * @param executor for work that blocks; may run several tasks at once
   * @param watcher is told about once a second how it stands
   */
  public static Behavior<Command> create(
      ChunkServerSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      ChunkFiles files,
      Executor executor,
      Consumer<ChunkServerStatus> watcher) {
    return withDisks(settings, network, clock, random, Map.of("gfs", files), executor, watcher);
  }

  /**
   * The same with several disks. If one fails, the chunkserver goes on with the others.
   *
   * @param folders one on each disk, by the names under which its status and log show them
   * @throws IllegalArgumentException if there is none
   */
  @InternalApi
  public static Behavior<Command> withDisks(
      ChunkServerSettings settings,
      Network network,
      NodeClock clock,
      RandomGenerator random,
      Map<String, ChunkFiles> folders,
      Executor executor,
      Consumer<ChunkServerStatus> watcher) {
    if (folders.isEmpty()) {
      throw new IllegalArgumentException("a chunkserver needs a folder");
    }
    Parts parts =
        new Parts(
            settings, network, clock, random, new LinkedHashMap<>(folders), executor, watcher);
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> begin(context, timers, parts)));
  }

  private static Behavior<Command> begin(
      ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
    Address self =
        parts.network.register(
            GfsActors.CHUNK_SERVER,
            ToChunkServer.class,
            context.messageAdapter(ToChunkServer.class, Received::new));
    ChunkServerWorld world =
        new ChunkServerWorld(
            parts.settings,
            parts.network,
            parts.clock,
            self,
            parts.random,
            parts.folders,
            new ChunkServerWorld.Disk() {
              @Override
              public <T> void run(Callable<T> work, BiConsumer<T, Throwable> then) {
                ChunkServer.run(context, parts.executor, work, then);
              }
            });
    return new Opening(context, timers, world, parts.watcher, world.now()).begin();
  }

  private static <T> void run(
      ActorContext<Command> context,
      Executor executor,
      Callable<T> work,
      BiConsumer<T, Throwable> then) {
    context.pipeToSelf(
        CompletableFuture.supplyAsync(() -> call(work), executor),
        (value, failure) -> new Continue(() -> then.accept(value, cause(failure))));
  }

  private static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception failure) {
      throw new CompletionException(failure);
    }
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  /** Looks at the disks; until it has, nobody gets an answer. */
  private record Opening(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ChunkServerWorld world,
      Consumer<ChunkServerStatus> watcher,
      long sinceNanos) {

    Behavior<Command> begin() {
      open();
      return Behaviors.receive(Command.class)
          .onMessage(Received.class, this::received)
          .onMessageEquals(Timer.OPEN, this::again)
          .onMessage(Continue.class, this::opened)
          .onMessage(Drain.class, this::drain)
          .build();
    }

    private void open() {
      world.disks.open(this::tried);
    }

    /** A registration without a disk has its replicas copied, so that disk gets some time. */
    private void tried() {
      if (world.opened || !world.disks.areIdle()) {
        return;
      }
      boolean late = world.now() - sinceNanos >= world.settings.storage().diskTimeout().toNanos();
      world.opened = world.disks.allServe() || (late && !world.disks.serving().isEmpty());
      if (!world.opened) {
        watcher.accept(ChunkServerStatus.withoutFolder(world.disks.status()));
        timers.startSingleTimer(Timer.OPEN, DISK_AGAIN);
      }
    }

    private Behavior<Command> again() {
      open();
      return Behaviors.same();
    }

    private Behavior<Command> received(Received received) {
      if (received.message() instanceof GfsMessage.MasterAt found) {
        world.master = found.master();
      }
      return Behaviors.same();
    }

    private Behavior<Command> opened(Continue next) {
      next.with().run();
      if (!world.opened) {
        return Behaviors.same();
      }
      ChunkServerTimer timer = new ChunkServerTimer(timers);
      ChunkServerDuties duties = new ChunkServerDuties(world);
      return new ChunkServerRegistering(context, world, duties, timer, watcher).begin();
    }

    private Behavior<Command> drain(Drain drain) {
      world.draining = true;
      drain.replyTo().tell(Done.getInstance());
      return Behaviors.same();
    }
  }
}
