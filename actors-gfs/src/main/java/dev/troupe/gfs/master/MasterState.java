package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterCommand.Heard;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.master.log.LogPosition;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** Queues messages in every state of the master, and recovers if its journal fails. */
abstract sealed class MasterState extends AbstractBehavior<MasterCommand>
    permits Recovering, Active {

  /** The {@link MasterActor} has replayed the end of the operation log. */
  record Recovered(LogPosition position) implements MasterCommand {}

  /**
   * It has carried out a batch.
   *
   * @param status null unless the batch had a tick
   */
  record BatchDone(MasterStatus status, LogPosition position) implements MasterCommand {}

  /** It has saved a snapshot, at which a replay can begin. */
  record Marked(LogPosition position) implements MasterCommand {}

  enum Tick implements MasterCommand {
    INSTANCE
  }

  final MasterNode node;

  MasterState(MasterNode node) {
    super(node.context);
    this.node = node;
  }

  /** Follows each addition to the queue. */
  abstract Behavior<MasterCommand> onQueued();

  final ReceiveBuilder<MasterCommand> inEveryState() {
    return newReceiveBuilder()
        .onMessage(Heard.class, this::onHeard)
        .onMessageEquals(Tick.INSTANCE, this::onTick)
        .onMessage(Marked.class, this::onMarked)
        .onSignal(Terminated.class, this::onJournalFailed)
        .onSignal(PostStop.class, this::onStop);
  }

  private Behavior<MasterCommand> onHeard(Heard heard) {
    node.queue.add(heard.message());
    return onQueued();
  }

  private Behavior<MasterCommand> onTick() {
    node.queue.addTick();
    return onQueued();
  }

  private Behavior<MasterCommand> onMarked(Marked marked) {
    node.checkpoints.tell(marked.position());
    return this;
  }

  private Behavior<MasterCommand> onJournalFailed(Terminated stopped) {
    node.publishRecovering();
    Throwable cause = stopped instanceof ChildFailed failed ? failed.cause() : null;
    getContext().getLog().warn("The master of GFS has failed, and begins anew", cause);
    return Recovering.afterPause(node);
  }

  private Behavior<MasterCommand> onStop(PostStop signal) {
    node.setup.network().unregister(GfsActors.MASTER);
    return this;
  }
}
