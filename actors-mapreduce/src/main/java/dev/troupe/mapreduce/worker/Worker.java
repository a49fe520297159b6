package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToWorker;
import dev.troupe.mapreduce.scratch.SpaceWatch;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The worker of a node (§3.1). It runs the map and reduce tasks that coordinators give it. */
public final class Worker extends AbstractBehavior<Worker.Command> {

  /** What it is told. */
  public sealed interface Command {}

  private record Restarted(Slots.Found found, Throwable failure) implements Command {}

  private record FromNetwork(ToWorker message) implements Command {}

  private record Stands(AttemptReport report) implements Command {}

  private record Gone(String attempt) implements Command {}

  private record SpaceChanged(SpaceWatch.News news) implements Command {}

  private enum Heartbeat implements Command {
    INSTANCE
  }

  private final Slots slots;

  private Worker(
      ActorContext<Command> context,
      WorkerSetup setup,
      SpaceWatch.Starter starter,
      Restarted restarted) {
    super(context);
    if (restarted.failure() != null) {
      throw new IllegalStateException(
          "the worker cannot use its folder " + setup.folder(), restarted.failure());
    }
    ActorRef<Command> self = context.getSelf();
    Slots.Mailbox mailbox =
        new Slots.Mailbox(
            context.messageAdapter(AttemptReport.class, Stands::new),
            context.messageAdapter(ToWorker.class, FromNetwork::new),
            news -> self.tell(new SpaceChanged(news)),
            (actor, attempt) -> context.watchWith(actor, new Gone(attempt)));
    this.slots = new Slots(context, mailbox, setup, starter, restarted.found());
  }

  /** Makes a worker with this watch over its disk, reached under {@code MapReduceActors.WORKER}. */
  public static Behavior<Command> create(WorkerSetup setup, SpaceWatch.Starter starter) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Heartbeat.INSTANCE, setup.settings().heartbeatInterval());
          return Behaviors.setup(context -> restart(context, setup, starter));
        });
  }

  /** Until the disk is in order, the worker is not there. */
  private static Behavior<Command> restart(
      ActorContext<Command> context, WorkerSetup setup, SpaceWatch.Starter starter) {
    context.pipeToSelf(Slots.restart(setup), Restarted::new);
    return Behaviors.receive(Command.class)
        .onMessage(Restarted.class, restarted -> new Worker(context, setup, starter, restarted))
        .onAnyMessage(early -> Behaviors.same())
        .build();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(FromNetwork.class, from -> stay(() -> slots.onMessage(from.message())))
        .onMessage(Stands.class, stands -> stay(() -> slots.onStands(stands.report())))
        .onMessage(Gone.class, gone -> stay(() -> slots.onGone(gone.attempt())))
        .onMessageEquals(Heartbeat.INSTANCE, () -> stay(slots::onHeartbeat))
        .onMessage(SpaceChanged.class, changed -> stay(() -> slots.onSpace(changed.news())))
        .onSignal(PreRestart.class, signal -> stay(slots::close))
        .onSignal(PostStop.class, signal -> stay(slots::close))
        .build();
  }

  private Behavior<Command> stay(Runnable handler) {
    handler.run();
    return this;
  }
}
