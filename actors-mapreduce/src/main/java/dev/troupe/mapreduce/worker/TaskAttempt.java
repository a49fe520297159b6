package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptReport.MissingOutput;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Order;
import dev.troupe.mapreduce.protocol.MapReduceMessage.OutputsAt;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Settle;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * One run of a task. It is running until its coordinator settles it: then it is committed, and its
 * output stays, or abandoned, and nothing stays. It stops when that is done.
 */
final class TaskAttempt extends AbstractBehavior<TaskAttempt.Command> {

  /** What it is told. */
  sealed interface Command {}

  /** What its coordinator wants of it. */
  record Told(Order order) implements Command {}

  /** A reduce task that has fetched its input may run. */
  enum SlotFree implements Command {
    INSTANCE
  }

  private record Progress(double part) implements Command {}

  private record Opened(Path folder, Path path, FileChannel file) implements Command {}

  private record Fetching(FetchEvent news) implements Command {}

  private record Ended(AttemptWork.Result result, Throwable failure) implements Command {}

  private enum CleanedUp implements Command {
    INSTANCE
  }

  private final Order order;
  private final WorkerSetup setup;
  private final AttemptWork work;
  private final ActorRef<AttemptReport> worker;

  /** Of a reduce task, while it fetches. */
  private ActorRef<OutputFetcher.Command> fetcher;

  /** What the coordinator has said before the fetcher was there. */
  private OutputsAt early;

  /** What was fetched, from when it is whole until the task has a slot. */
  private List<Segment> input;

  /** As {@link FetchEvent.Complete#attempts}. */
  private int[] mapAttempts = {};

  private boolean fetches;
  private long known;
  private Path folder;
  private AttemptReport report;
  private boolean ended;
  private boolean abandoned;

  private TaskAttempt(
      ActorContext<Command> context,
      Order order,
      WorkerSetup setup,
      Folder folder,
      JobJars jars,
      ActorRef<AttemptReport> worker) {
    super(context);
    this.order = order;
    this.setup = setup;
    this.worker = worker;
    ActorRef<Command> self = context.getSelf();
    this.work =
        new AttemptWork(
            order.attempt(), setup, folder, jars, part -> self.tell(new Progress(part)));
    this.report = running(order);
    this.fetches = report.fetches();
    if (order instanceof RunMap map) {
      context.pipeToSelf(work.map(map), Ended::new);
    } else {
      context.pipeToSelf(work.begin().thenCompose(this::open), this::opened);
    }
  }

  /**
   * Begins to run.
   *
   * @param order a {@link RunMap} or {@link RunReduce}
   * @param worker is told whenever anything of the attempt changes
   */
  static Behavior<Command> create(
      Order order, WorkerSetup setup, Folder folder, JobJars jars, ActorRef<AttemptReport> worker) {
    return Behaviors.setup(context -> new TaskAttempt(context, order, setup, folder, jars, worker));
  }

  /** Of an attempt that has just begun. */
  static AttemptReport running(Order order) {
    return new AttemptReport(
        order.attempt(),
        AttemptState.RUNNING,
        0,
        0,
        new long[0],
        new TreeMap<>(),
        null,
        List.of(),
        order instanceof RunReduce,
        0);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Told.class, told -> onOrder(told.order()))
        .onMessage(Opened.class, this::onOpened)
        .onMessage(Fetching.class, fetching -> onFetching(fetching.news()))
        .onMessageEquals(SlotFree.INSTANCE, this::reduce)
        .onMessage(Progress.class, progress -> onProgress(progress.part()))
        .onMessage(Ended.class, this::onEnded)
        .onMessageEquals(CleanedUp.INSTANCE, Behaviors::stopped)
        .build();
  }

  // ---- running: a reduce task's input

  private CompletionStage<Opened> open(Path own) {
    Path path = own.resolve("segments");
    return new LocalDisk(setup.io())
        .get(
            () ->
                new Opened(
                    own,
                    path,
                    FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)));
  }

  private Command opened(Opened opened, Throwable failure) {
    return failure == null ? opened : new Ended(null, failure);
  }

  private Behavior<Command> onOpened(Opened opened) {
    folder = opened.folder();
    RunReduce reduce = (RunReduce) order;
    ActorRef<FetchEvent> news = getContext().messageAdapter(FetchEvent.class, Fetching::new);
    fetcher =
        getContext()
            .spawn(
                OutputFetcher.create(reduce, setup, opened.path(), opened.file(), news), "fetcher");
    if (early != null) {
      fetcher.tell(new OutputFetcher.Announced(early));
    }
    if (abandoned) {
      stopFetching();
      return onEnded(new Ended(null, null));
    }
    return this;
  }

  private void stopFetching() {
    getContext().getChildren().forEach(getContext()::stop);
    fetcher = null;
  }

  private Behavior<Command> onFetching(FetchEvent news) {
    if (fetcher == null) {
      return this;
    }
    if (news instanceof FetchEvent.Progress progress) {
      return onProgress(0.5 * Math.min(1, progress.part()));
    } else if (news instanceof FetchEvent.Missing missing) {
      known = missing.known();
      tell(AttemptState.RUNNING, report.part(), missing.outputs(), null, null);
    } else if (news instanceof FetchEvent.Complete complete) {
      return onFetched(complete);
    } else if (news instanceof FetchEvent.Broken broken) {
      stopFetching();
      return onEnded(new Ended(null, broken.failure()));
    }
    return this;
  }

  private Behavior<Command> onFetched(FetchEvent.Complete complete) {
    stopFetching();
    input = complete.segments();
    mapAttempts = complete.attempts();
    fetches = false;
    tell(AttemptState.RUNNING, 0.5, List.of(), null, null);
    return this;
  }

  private Behavior<Command> reduce() {
    if (input != null) {
      getContext().pipeToSelf(work.reduce((RunReduce) order, folder, input), Ended::new);
      input = null;
    }
    return this;
  }

  // ---- running

  private Behavior<Command> onProgress(double part) {
    if (!ended) {
      tell(AttemptState.RUNNING, part, report.missing(), null, null);
    }
    return this;
  }

  private Behavior<Command> onEnded(Ended end) {
    ended = true;
    fetches = false;
    if (abandoned) {
      return cleanUp();
    }
    if (end.failure() == null) {
      tell(AttemptState.READY, 1, List.of(), end.result(), null);
    } else {
      work.end(); // the coordinator may need that space to journal the failure
      Fault fault = AttemptWork.fault(end.failure());
      tell(AttemptState.FAILED, 1, damaged(fault), null, fault);
    }
    return this;
  }

  /** The coordinator does not know which attempt's output was fetched. */
  private List<MissingOutput> damaged(Fault fault) {
    return fault.map() >= 0 && fault.map() < mapAttempts.length
        ? List.of(new MissingOutput(fault.map(), mapAttempts[fault.map()], true))
        : List.of();
  }

  private void tell(
      AttemptState state,
      double part,
      List<MissingOutput> missing,
      AttemptWork.Result result,
      Fault fault) {
    report =
        new AttemptReport(
            order.attempt(),
            state,
            part,
            report.steps() + 1,
            new long[0],
            result == null ? new TreeMap<>() : result.counters(),
            fault,
            missing,
            fetches,
            known);
    if (!abandoned) {
      worker.tell(report);
    }
  }

  // ---- committed, abandoned

  private Behavior<Command> onOrder(Order told) {
    if (told instanceof OutputsAt news && fetcher != null) {
      fetcher.tell(new OutputFetcher.Announced(news));
    } else if (told instanceof OutputsAt news && folder == null) {
      early = news;
    } else if (told instanceof Settle settle && !abandoned) {
      return settle.committed() && ended ? commit() : abandon();
    }
    return this;
  }

  private Behavior<Command> commit() {
    getContext().pipeToSelf(work.end(), (done, failure) -> CleanedUp.INSTANCE);
    return this;
  }

  private Behavior<Command> abandon() {
    abandoned = true;
    work.stop();
    if (fetcher != null || input != null) {
      stopFetching();
      input = null;
      ended = true;
    }
    return ended ? cleanUp() : this; // else when the work has ended
  }

  private Behavior<Command> cleanUp() {
    getContext().pipeToSelf(work.drop(), (done, failure) -> CleanedUp.INSTANCE);
    return this;
  }
}
