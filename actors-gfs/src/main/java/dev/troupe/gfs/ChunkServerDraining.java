package dev.troupe.gfs;

import dev.troupe.gfs.ChunkServer.Command;
import dev.troupe.gfs.ChunkServer.Drain;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Is about to go: orders no new mutations and takes no new chunks, and finishes what is under way.
 */
final class ChunkServerDraining extends ChunkServerState {

  ChunkServerDraining(ChunkServerState before) {
    super(before);
    world.draining = true;
  }

  @Override
  String state() {
    return "draining";
  }

  @Override
  void tellMaster() {
    duties.heartbeat();
  }

  @Override
  Behavior<Command> drain(Drain drain) {
    world.awaitingDrain.add(drain.replyTo());
    return this;
  }

  @Override
  Behavior<Command> tick() {
    if (duties.isIdle()) {
      world.awaitingDrain.forEach(asker -> asker.tell(Done.getInstance()));
      world.awaitingDrain.clear();
    }
    return super.tick();
  }
}
