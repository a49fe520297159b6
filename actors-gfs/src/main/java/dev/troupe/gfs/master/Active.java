package dev.troupe.gfs.master;

import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.master.log.LogPosition;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The master serves (§2.3). It hands its {@link MasterActor} one batch of the queue at a time. */
final class Active extends MasterState {

  private final ActorRef<MasterActor.Batch> actor;
  private boolean batchUnderWay;

  /** A snapshot of a large tree takes a step with each batch, so it needs empty ones too. */
  private boolean snapshotUnderWay;

  private Active(MasterNode node, ActorRef<MasterActor.Batch> actor) {
    super(node);
    this.actor = actor;
  }

  static Behavior<MasterCommand> begin(
      MasterNode node, ActorRef<MasterActor.Batch> actor, LogPosition position) {
    return new Active(node, actor).readyAt(position);
  }

  @Override
  public Receive<MasterCommand> createReceive() {
    return inEveryState().onMessage(BatchDone.class, this::onBatchDone).build();
  }

  private Behavior<MasterCommand> onBatchDone(BatchDone done) {
    if (done.status() != null) {
      node.publish(done.status(), done.position());
    }
    return readyAt(done.position());
  }

  private Behavior<MasterCommand> readyAt(LogPosition position) {
    batchUnderWay = false;
    snapshotUnderWay = position.state().snapshot() != null;
    return onQueued();
  }

  @Override
  Behavior<MasterCommand> onQueued() {
    if (!batchUnderWay && (snapshotUnderWay || !node.queue.isEmpty())) {
      actor.tell(node.queue.take());
      batchUnderWay = true;
    }
    return this;
  }
}
