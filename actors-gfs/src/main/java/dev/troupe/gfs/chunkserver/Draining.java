package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.chunkserver.Input.Drain;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The state of a chunkserver that is about to stop. It orders no new mutations and takes no new
 * chunks, and finishes what is under way.
 */
final class Draining extends State {

  Draining(State before) {
    super(before);
    world.draining = true;
  }

  @Override
  String state() {
    return "draining";
  }

  @Override
  void tellMaster() {
    dispatcher.heartbeat();
  }

  @Override
  Behavior<Input> drain(Drain drain) {
    world.awaitingDrain.add(drain.replyTo());
    return this;
  }

  @Override
  Behavior<Input> tick() {
    if (dispatcher.isIdle()) {
      world.awaitingDrain.forEach(asker -> asker.tell(Done.getInstance()));
      world.awaitingDrain.clear();
    }
    return super.tick();
  }
}
