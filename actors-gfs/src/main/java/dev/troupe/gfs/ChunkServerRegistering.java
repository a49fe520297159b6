package dev.troupe.gfs;

import dev.troupe.gfs.ChunkServer.Command;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The master does not know this chunkserver yet, or not any more: it says what it has (§2.6.2). */
final class ChunkServerRegistering extends ChunkServerState {

  ChunkServerRegistering(
      ActorContext<Command> context,
      ChunkServerWorld world,
      ChunkServerDuties duties,
      Consumer<ChunkServerStatus> watcher) {
    super(context, world, duties, watcher);
  }

  ChunkServerRegistering(ChunkServerState before) {
    super(before);
  }

  @Override
  String state() {
    return "registering";
  }

  @Override
  void tellMaster() {
    duties.register();
  }

  @Override
  Behavior<Command> registered() {
    ChunkServerState next =
        world.draining ? new ChunkServerDraining(this) : new ChunkServerServing(this);
    return next.begin();
  }
}
