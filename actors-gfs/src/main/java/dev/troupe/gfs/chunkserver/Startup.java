package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.chunkserver.Input.Continue;
import dev.troupe.gfs.chunkserver.Input.Drain;
import dev.troupe.gfs.chunkserver.Input.Received;
import dev.troupe.gfs.chunkserver.Input.Timer;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.net.Address;
import dev.troupe.net.Failures;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Starts a chunkserver's actor: opens its disks, and then lets it register with the master. */
public record Startup(
    ChunkServerSettings settings,
    Network network,
    NodeClock clock,
    RandomGenerator random,
    Map<String, ChunkFiles> folders,
    Executor executor,
    Consumer<ChunkServerStatus> watcher) {

  /**
   * A disk that cannot be read at the start is tried again soon, before the master gives its
   * replicas up.
   */
  private static final Duration DISK_AGAIN = Duration.ofMillis(500);

  public Behavior<Input> behavior() {
    return Behaviors.setup(context -> Behaviors.withTimers(timers -> begin(context, timers)));
  }

  private Behavior<Input> begin(ActorContext<Input> context, TimerScheduler<Input> timers) {
    Address self =
        network.register(
            GfsActors.CHUNK_SERVER,
            ToChunkServer.class,
            context.messageAdapter(ToChunkServer.class, Received::new));
    World world =
        new World(
            settings,
            network,
            clock,
            self,
            random,
            folders,
            new World.Disk() {
              @Override
              public <T> void run(Callable<T> work, BiConsumer<T, Throwable> then) {
                Startup.run(context, executor, work, then);
              }
            });
    return new Opening(context, timers, world, watcher, world.now()).begin();
  }

  private static <T> void run(
      ActorContext<Input> context,
      Executor executor,
      Callable<T> work,
      BiConsumer<T, Throwable> then) {
    context.pipeToSelf(
        CompletableFuture.supplyAsync(() -> call(work), executor),
        (value, failure) -> new Continue(() -> then.accept(value, Failures.cause(failure))));
  }

  private static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception failure) {
      throw new CompletionException(failure);
    }
  }

  /** Looks at the disks; until it has, nobody gets an answer. */
  private record Opening(
      ActorContext<Input> context,
      TimerScheduler<Input> timers,
      World world,
      Consumer<ChunkServerStatus> watcher,
      long sinceNanos) {

    Behavior<Input> begin() {
      open();
      return Behaviors.receive(Input.class)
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

    private Behavior<Input> again() {
      open();
      return Behaviors.same();
    }

    private Behavior<Input> received(Received received) {
      if (received.message() instanceof GfsMessage.MasterAt found) {
        world.master = found.master();
      }
      return Behaviors.same();
    }

    private Behavior<Input> opened(Continue next) {
      next.with().run();
      if (!world.opened) {
        return Behaviors.same();
      }
      Ticker timer = new Ticker(timers);
      Dispatcher dispatcher = new Dispatcher(world);
      return new Registering(context, world, dispatcher, timer, watcher).begin();
    }

    private Behavior<Input> drain(Drain drain) {
      world.draining = true;
      drain.replyTo().tell(Done.getInstance());
      return Behaviors.same();
    }
  }
}
