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
      Duties duties,
      Ticker timer,
      Consumer<ChunkServerStatus> watcher) {
    super(context, world, duties, timer, watcher);
    duties.reports.begin();
  }

  Registering(State before) {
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
  Behavior<Input> unknown() {
    heartbeatAnswered();
    return this;
  }

  @Override
  Behavior<Input> registered() {
    State next = world.draining ? new Draining(this) : new Serving(this);
    return next.begin();
  }
}
