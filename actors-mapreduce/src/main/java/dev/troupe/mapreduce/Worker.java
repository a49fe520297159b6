package dev.troupe.mapreduce;

import dev.troupe.mapreduce.scratch.RoomWatch;
import dev.troupe.mapreduce.scratch.ScratchFiles;
import dev.troupe.mapreduce.scratch.ScratchGuard;
import dev.troupe.mapreduce.worker.Slots;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.annotation.InternalApi;

/** The worker of a node (§3.1). It runs the map and reduce tasks that coordinators give it. */
public final class Worker extends AbstractBehavior<Worker.Command> {

  /** What it is told. */
  public sealed interface Command {}

  /** The commands that only the worker's own parts send. */
  @InternalApi
  public non-sealed interface Internal extends Command {}

  private final Slots slots;

  private Worker(Slots slots) {
    super(slots.context());
    this.slots = slots;
  }

  /**
   * Makes a worker, reached under {@link MapReduceActors#WORKER}. Its jobs leave 640 MiB of the
   * disk free, or half of what is free now if that is less.
   */
  public static Behavior<Command> create(WorkerSetup setup) {
    ScratchFiles files =
        new ScratchFiles(setup.folder(), setup.runner()::processes, Optional.empty());
    return create(setup, ScratchGuard.withinFreeSpace(files));
  }

  /** Creates a worker with this watch over its disk. */
  @InternalApi
  public static Behavior<Command> create(WorkerSetup setup, RoomWatch.Starter starter) {
    return Slots.start(setup, starter, Worker::new);
  }

  @Override
  public Receive<Command> createReceive() {
    return slots.receive();
  }
}
