package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.protocol.MapReduceEvent.CoordinatorBegan;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.MapFinished;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfCoordinator;
import dev.troupe.mapreduce.protocol.MapReduceEvent.ReduceFinished;
import dev.troupe.mapreduce.protocol.MastersBehavior;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Reads a coordinator's journal of format 2 for a {@linkplain RestartedJobs restarted job}. If the
 * job had ended or had all its parts, its output may be in place already. Then the new coordinator
 * takes those events over, and runs no task.
 */
public final class FirstRun extends MastersBehavior<Done, OfCoordinator, FirstRun.Progress> {

  /** The finished tasks of the journal's last job. */
  static final class Progress {
    private final String job;
    private final Map<Integer, MapFinished> maps = new TreeMap<>();
    private final Map<Integer, ReduceFinished> reduces = new TreeMap<>();
    private JobFinished end;

    private Progress(String job) {
      this.job = job;
    }

    private static Progress of(CoordinatorSnapshot saved) {
      Progress progress = new Progress(saved.job());
      saved.lost().forEach(progress::after);
      saved.maps().forEach(progress::after);
      saved.reduces().forEach(progress::after);
      progress.end = saved.end();
      return progress;
    }

    private Progress after(OfCoordinator event) {
      if (event instanceof CoordinatorBegan began && !began.job().equals(job)) {
        return new Progress(began.job());
      } else if (event instanceof MapFinished done) {
        maps.put(
            done.map(),
            new MapFinished(
                done.map(), done.attempt(), done.worker(), new long[0], done.counters()));
      } else if (event instanceof ReduceFinished done) {
        reduces.put(done.reduce(), done);
      } else if (event instanceof JobFinished finished) {
        end = finished;
      }
      return this;
    }

    private List<OfCoordinator> eventsThatStand(String ofJob, int reducers) {
      List<OfCoordinator> events = new ArrayList<>();
      if (job.equals(ofJob) && (end != null || reduces.size() == reducers)) {
        events.addAll(maps.values());
        events.addAll(reduces.values());
        if (end != null) {
          events.add(end);
        }
      }
      return events;
    }
  }

  private final Consumer<Progress> recovered;

  private FirstRun(ActorContext<Done> context, int coordinator, Consumer<Progress> recovered) {
    super(context, Done.class, "mapreduce-coordinator-" + coordinator);
    this.recovered = recovered;
  }

  /** Tells the events that stand, which are none for a job that runs again, and stops. */
  public static Behavior<Done> read(
      int coordinator, String job, int reducers, Consumer<List<OfCoordinator>> events) {
    return Behaviors.setup(
        context ->
            new FirstRun(
                    context, coordinator, it -> events.accept(it.eventsThatStand(job, reducers)))
                .guarded());
  }

  @Override
  public Progress emptyState() {
    return new Progress("");
  }

  @Override
  public EventHandler<Progress, OfCoordinator> eventHandler() {
    return Progress::after;
  }

  @Override
  public SnapshotAdapter<Progress> snapshotAdapter() {
    return snapshots(unsaved -> unsaved, saved -> Progress.of((CoordinatorSnapshot) saved));
  }

  @Override
  public SignalHandler<Progress> signalHandler() {
    return signals()
        .onSignal(RecoveryCompleted.class, (state, signal) -> context.getSelf().tell(Done.done()))
        .build();
  }

  @Override
  public CommandHandler<Done, OfCoordinator, Progress> commandHandler() {
    return releasing((state, done) -> Effect().none().thenRun(recovered::accept).thenStop());
  }
}
