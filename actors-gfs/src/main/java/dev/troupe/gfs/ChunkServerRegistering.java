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
      ChunkServerTimer timer,
      Consumer<ChunkServerStatus> watcher) {
    super(context, world, duties, timer, watcher);
    duties.reports.begin();
  }

  ChunkServerRegistering(ChunkServerState before) {
    super(before);
    duties.reports.begin();
  }

  @Override
  String state() {
    return "registering";
  }

  @Override
  void tellMaster() {
    if (duties.reports.offer()) {
      duties.heartbeat();
    }
  }

  @Override
  void heartbeatAnswered() {
    duties.reports.heartbeatAnswered();
  }

  @Override
  Behavior<Command> unknown() {
    heartbeatAnswered();
    return this;
  }

  @Override
  Behavior<Command> registered() {
    ChunkServerState next =
        world.draining ? new ChunkServerDraining(this) : new ChunkServerServing(this);
    return next.begin();
  }
}
