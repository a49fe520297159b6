package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerStatus;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The state of a chunkserver that the master does not know. It reports its replicas (§2.6.2). */
final class Registering extends State {

  Registering(
      ActorContext<Input> context,
      World world,
      Dispatcher dispatcher,
      Ticker timer,
      Consumer<ChunkServerStatus> watcher) {
    super(context, world, dispatcher, timer, watcher);
    dispatcher.reports.begin();
  }

  Registering(State before) {
    super(before);
    dispatcher.reports.begin();
  }

  @Override
  String state() {
    return "registering";
  }

  @Override
  void tellMaster() {
    if (dispatcher.reports.offer()) {
      dispatcher.heartbeat(); // A master that knows this incarnation goes on extending its leases.
    }
  }

  @Override
  Behavior<Input> unknown() {

    return this;
  }

  @Override
  Behavior<Input> registered() {
    State next = world.draining ? new Draining(this) : new Serving(this);
    return next.begin();
  }
}
