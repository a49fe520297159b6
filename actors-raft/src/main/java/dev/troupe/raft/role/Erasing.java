package dev.troupe.raft.role;

import dev.troupe.journal.disk.DiskJobs;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.apply.SnapshotWriter;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.member.RaftStorage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * A removed member gives up its log, its snapshots and its state machine, and then waits to be
 * added. Its storage gets a new id, so to the group this is a replaced disk ({@code StorageIds}):
 * no configuration that still names the member counts it, and it never founds the group again.
 */
final class Erasing extends AbstractBehavior<Command> {
  private enum SnapshotsDeleted implements Command {
    INSTANCE
  }

  private final RaftSetup setup;
  private final Parent incarnation;
  private int children = 2;
  private boolean journalled;

  private Erasing(Member me) {
    super(me.context());
    this.setup = me.setup();
    this.incarnation = me.parent();
  }

  static Behavior<Command> begin(Member me) {
    me.context().getLog().info("{} has left group {} and erases it", me.self(), me.setup().group());
    me.setup().observer().erases(me.self());
    me.timers().cancelAll();
    me.receiver().stop();
    long storage = me.setup().random().nextLong(1, Long.MAX_VALUE);
    child(me, "storage").tell(new RaftStorage.Erase(me.state().erased(storage)));
    me.context().stop(child(me, "applier"));
    return new Erasing(me);
  }

  private static ActorRef<Object> child(Member me, String name) {
    return me.context().getChild(name).orElseThrow().unsafeUpcast();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Parent.OfLife.class, this::onOfIncarnation)
        .onMessage(SnapshotsDeleted.class, done -> RaftNode.create(setup.joining()))
        .onMessage(MemberProtocol.GetStatus.class, this::onGetStatus)
        .onAnyMessage(lost -> Behaviors.same())
        .onSignal(Terminated.class, gone -> onChildStopped())
        .build();
  }

  private Behavior<Command> onGetStatus(MemberProtocol.GetStatus ask) {
    ask.replyTo().tell(RaftStatus.empty(setup.group(), setup.self(), RaftStatus.RoleName.LEARNER));
    return this;
  }

  private Behavior<Command> onOfIncarnation(Parent.OfLife message) {
    journalled |= incarnation.isFor(message) && message.message() instanceof RaftStorage.Erased;
    return this;
  }

  /** The snapshots go last: a journal that names a missing one would stop the member for good. */
  private Behavior<Command> onChildStopped() {
    if (--children > 0) {
      return this;
    } else if (!journalled) {
      throw new MemberProtocol.StorageFailed(setup.self());
    }
    var blocking = DiskJobs.of(getContext().getSystem());
    getContext()
        .pipeToSelf(
            CompletableFuture.runAsync(this::deleteSnapshots, blocking),
            (done, failure) -> SnapshotsDeleted.INSTANCE);
    return this;
  }

  private void deleteSnapshots() {
    if (setup.snapshots().isThere()) {
      SnapshotWriter.deleteBefore(setup.snapshots(), Long.MAX_VALUE);
    }
  }
}
