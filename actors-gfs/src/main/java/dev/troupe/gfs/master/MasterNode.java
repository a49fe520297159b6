package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsActors;
import dev.troupe.gfs.GfsMessage.ToMaster;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterCommand.Heard;
import dev.troupe.gfs.MasterStatus;
import dev.troupe.gfs.compaction.Compactor;
import dev.troupe.gfs.master.log.CheckpointWriter;
import dev.troupe.gfs.master.log.LogPosition;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.net.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Starts a master, and holds what its states share. The node's {@link Standby} has followed the
 * operation log so far. The master takes over from it as {@link Recovering}, and then is {@link
 * Active} until its journal fails.
 */
public final class MasterNode {

  final ActorContext<MasterCommand> context;
  final TimerScheduler<MasterCommand> timers;
  final Setup setup;
  final ActorRef<Standby.Command> standby;
  final ActorRef<Object> checkpoints;
  final Address self;
  final BatchQueue queue;

  private MasterStatus status = MasterStatus.RECOVERING;

  /** Null until there is a pack. */
  private ActorRef<Compactor.Command> compactor;

  private MasterNode(
      ActorContext<MasterCommand> context,
      TimerScheduler<MasterCommand> timers,
      Setup setup,
      ActorRef<Standby.Command> standby) {
    this.context = context;
    this.timers = timers;
    this.setup = setup;
    this.standby = standby;
    this.queue = new BatchQueue(setup.settings(), setup.network());
    this.checkpoints = context.spawn(CheckpointWriter.create(setup.settings()), "checkpoints");
    this.self =
        setup
            .network()
            .register(
                GfsActors.MASTER,
                ToMaster.class,
                context.messageAdapter(ToMaster.class, Heard::new));
    timers.startTimerWithFixedDelay(MasterState.Tick.INSTANCE, setup.settings().master().tick());
  }

  public static Behavior<MasterCommand> create(Setup setup, ActorRef<Standby.Command> standby) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> Recovering.atOnce(new MasterNode(context, timers, setup, standby))));
  }

  /** For a master whose node has no standby that outlives it. */
  public static Behavior<MasterCommand> withOwnStandby(
      Setup setup, Behavior<Standby.Command> standby) {
    return Behaviors.setup(context -> create(setup, context.spawn(standby, "standby")));
  }

  /** Shows the state after a tick to the standby, the watcher and the compactor. */
  void publish(MasterStatus now, LogPosition position) {
    standby.tell(new Standby.Written(position));
    status = now.waiting(queue.waitingRequests());
    setup.watcher().accept(status);
    if (position.state().names().packs().size() > 0) {
      if (compactor == null) {
        compactor = context.spawn(Compactor.create(setup, self), "compactor");
      }
      compactor.tell(new Compactor.Check(position.state()));
    }
  }

  void publishRecovering() {
    status = status.recovering();
    setup.watcher().accept(status);
  }
}
