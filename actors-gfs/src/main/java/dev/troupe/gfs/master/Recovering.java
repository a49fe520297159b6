package dev.troupe.gfs.master;

import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.gfs.master.log.Standby.CaughtUp;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The master answers nobody yet (§2.6.3). It takes the metadata from the {@link Standby}, and
 * starts a {@link MasterActor} on them, which replays what the standby has not read.
 */
final class Recovering extends MasterState {

  private enum PauseOver implements MasterCommand {
    INSTANCE
  }

  /** A journal that has failed may need free space or time. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Null until the standby has caught up. */
  private ActorRef<MasterActor.Batch> actor;

  private Recovering(MasterNode node) {
    super(node);
  }

  static Behavior<MasterCommand> atOnce(MasterNode node) {
    return new Recovering(node).takeOver();
  }

  static Behavior<MasterCommand> afterPause(MasterNode node) {
    node.timers.startSingleTimer(PauseOver.INSTANCE, PAUSE);
    return new Recovering(node);
  }

  @Override
  public Receive<MasterCommand> createReceive() {
    return inEveryState()
        .onMessageEquals(PauseOver.INSTANCE, this::takeOver)
        .onMessage(CaughtUp.class, this::onCaughtUp)
        .onMessage(Recovered.class, done -> Active.begin(node, actor, done.position()))
        .onMessage(BatchDone.class, ofFailedActor -> this)
        .build();
  }

  private Behavior<MasterCommand> takeOver() {
    node.standby.tell(new Standby.TakeOver(getContext().getSelf()));
    return this;
  }

  private Behavior<MasterCommand> onCaughtUp(CaughtUp read) {
    ActorContext<MasterCommand> context = getContext();
    actor =
        context.spawnAnonymous(
            MasterActor.create(node.setup, node.self, context.getSelf(), read.position()));
    context.watch(actor);
    return this;
  }

  @Override
  Behavior<MasterCommand> onQueued() {
    return this;
  }
}
