package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.ToChunkServer;
import dev.troupe.gfs.chunkserver.Input;
import dev.troupe.gfs.chunkserver.Startup;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * Holds replicas of chunks (§2.3). It registers until the master knows it, then serves, and drains
 * before it goes.
 */
public final class ChunkServer {

  private ChunkServer() {}

  /** What the actor understands; other nodes send {@link ToChunkServer} through the network. */
  public sealed interface Command {}

  /** Ends all that it does as a primary, and takes nothing new; answered when that is done. */
  public record Drain(ActorRef<Done> replyTo) implements Command {}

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
    var disks = new LinkedHashMap<>(folders);
    return Behaviors.intercept(
        AsInput::new,
        new Startup(settings, network, clock, random, disks, executor, watcher).behavior());
  }

  /** Translates the node's commands. The chunkserver's own messages pass it untouched. */
  private static final class AsInput extends BehaviorInterceptor<Command, Input> {
    AsInput() {
      super(Command.class);
    }

    @Override
    public Behavior<Input> aroundReceive(
        TypedActorContext<Command> context, Command command, ReceiveTarget<Input> target) {
      return target.apply(context, new Input.Drain(((Drain) command).replyTo()));
    }
  }
}
