package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.AttemptReport;
import dev.troupe.mapreduce.AttemptState;
import dev.troupe.mapreduce.MapReduceActors;
import dev.troupe.mapreduce.MapReduceMessage.Order;
import dev.troupe.mapreduce.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.MapReduceMessage.Settle;
import dev.troupe.mapreduce.MapReduceMessage.ToWorker;
import dev.troupe.mapreduce.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.Worker;
import dev.troupe.mapreduce.Worker.Command;
import dev.troupe.mapreduce.WorkerSetup;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.scratch.RoomWatch;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs a worker's tasks (§3.1). Each slot is idle, or runs a {@link TaskAttempt}. A reduce task
 * takes a slot only when it has its input, so it never waits in the slot that a map task needs. The
 * worker tells regularly, and whenever an attempt ends, how all of them stand; whoever coordinates
 * can begin anew with that.
 */
@InternalApi
public final class Slots {

  private record FromNetwork(ToWorker message) implements Worker.Internal {}

  private record Restarted(Found found, Throwable failure) implements Worker.Internal {}

  /** The jobs and map outputs that are on the disk after a restart. */
  private record Found(List<String> jobs, List<AttemptId> outputs) {}

  private record Stands(AttemptReport report) implements Worker.Internal {}

  private record Gone(String attempt) implements Worker.Internal {}

  private record RoomChanged(RoomWatch.News news) implements Worker.Internal {}

  private enum Heartbeat implements Worker.Internal {
    INSTANCE
  }

  /** An attempt that this worker has. */
  private static final class Running {
    final ActorRef<TaskAttempt.Command> attempt;
    final boolean current;
    final Optional<String> owner;
    final long arrival;
    AttemptReport report;
    boolean hasSlot;

    /** Settled: it only cleans up. */
    boolean settled;

    Running(ActorRef<TaskAttempt.Command> attempt, Order order, long arrival) {
      this.attempt = attempt;
      this.owner = JobOwner.of(order.attempt().job());
      this.arrival = arrival;
      this.current = order.isCurrent();
      this.report = TaskAttempt.running(order);
      this.hasSlot = !report.fetches();
    }

    boolean runs() {
      return report.state() == AttemptState.RUNNING;
    }

    boolean usesSlot() {
      return runs() && hasSlot;
    }

    boolean waitsForSlot() {
      return runs() && !hasSlot && !report.fetches() && !settled;
    }

    boolean is(TaskId.Kind kind) {
      return report.id().task().kind() == kind;
    }
  }

  private final ActorContext<Command> context;
  private final WorkerSetup setup;
  private final Folder folder;
  private final LocalDisk disk;
  private final JobJars jars;
  private final KeptPipelines pipelines;
  private final Room room = new Room();
  private final RoomWatch watch;
  private final Address self;
  private final long life;
  private final ActorRef<AttemptReport> reports;
  private final ActorRef<MapOutputs.Command> outputs;
  private final SortedMap<String, Running> attempts = new TreeMap<>();

  /** Jobs of which something is here, with the number of the last report before they came. */
  private final Map<String, Long> jobs = new TreeMap<>();

  private long number;
  private Address told;
  private long begun;
  private long failed;

  private Slots(
      ActorContext<Command> context, WorkerSetup setup, RoomWatch.Starter starter, Found found) {
    this.context = context;
    this.setup = setup;
    this.folder = new Folder(setup.folder());
    this.disk = new LocalDisk(setup.io());
    this.jars = new JobJars(setup.files(), disk, folder);
    this.pipelines = new KeptPipelines(setup, jars, this::dropFiles);
    this.life = setup.random().nextLong();
    this.reports = context.messageAdapter(AttemptReport.class, Stands::new);
    this.self =
        setup
            .network()
            .register(
                MapReduceActors.WORKER,
                ToWorker.class,
                context.messageAdapter(ToWorker.class, FromNetwork::new));
    found.jobs().forEach(job -> jobs.put(job, 0L));
    this.outputs = context.spawn(MapOutputs.create(setup, life, found.outputs()), "outputs");
    ActorRef<Command> mailbox = context.getSelf();
    this.watch = starter.start(news -> mailbox.tell(new RoomChanged(news)));
    watch.watch(jobs.keySet());
    tellAll();
  }

  /**
   * Puts the worker's folder in order, and then becomes the given actor.
   *
   * @param actor hands its commands to {@link #receive}
   */
  public static Behavior<Command> start(
      WorkerSetup setup, RoomWatch.Starter starter, Function<Slots, Behavior<Command>> actor) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(Heartbeat.INSTANCE, setup.settings().heartbeatInterval());
          return Behaviors.setup(context -> restart(context, setup, starter, actor));
        });
  }

  /** Until the disk is in order, the worker is not there. */
  private static Behavior<Command> restart(
      ActorContext<Command> context,
      WorkerSetup setup,
      RoomWatch.Starter starter,
      Function<Slots, Behavior<Command>> actor) {
    Folder folder = new Folder(setup.folder());
    context.pipeToSelf(
        new LocalDisk(setup.io())
            .get(
                () -> {
                  List<String> jobs = folder.restart();
                  return new Found(jobs, folder.outputs(jobs));
                }),
        Restarted::new);
    return Behaviors.receive(Command.class)
        .onMessage(
            Restarted.class, restarted -> actor.apply(open(context, setup, starter, restarted)))
        .onAnyMessage(early -> Behaviors.same())
        .build();
  }

  private static Slots open(
      ActorContext<Command> context,
      WorkerSetup setup,
      RoomWatch.Starter starter,
      Restarted restarted) {
    if (restarted.failure() != null) {
      throw new IllegalStateException(
          "the worker cannot use its folder " + setup.folder(), restarted.failure());
    }
    return new Slots(context, setup, starter, restarted.found());
  }

  public ActorContext<Command> context() {
    return context;
  }

  public Receive<Command> receive() {
    return ReceiveBuilder.<Command>create()
        .onMessage(FromNetwork.class, from -> onMessage(from.message()))
        .onMessage(Stands.class, stands -> onStands(stands.report()))
        .onMessage(Gone.class, gone -> onGone(gone.attempt()))
        .onMessageEquals(Heartbeat.INSTANCE, this::onHeartbeat)
        .onMessage(RoomChanged.class, changed -> onRoom(changed.news()))
        .onSignal(PreRestart.class, signal -> closeWatch())
        .onSignal(PostStop.class, signal -> closeWatch())
        .build();
  }

  private Behavior<Command> closeWatch() {
    watch.close();
    return Behaviors.same();
  }

  private Behavior<Command> onMessage(ToWorker message) {
    if (message instanceof ReportSeen seen) {
      onSeen(seen);
    } else if (message instanceof Order order) {
      onOrder(order);
    }
    return Behaviors.same();
  }

  // ---- attempts

  private void onOrder(Order order) {
    if (order instanceof Settle) {
      room.settle(order.attempt());
    }
    Running known = attempts.get(order.attempt().toString());
    if (known != null && order instanceof Settle settle) {
      settle(known, settle.committed());
    } else if (known != null) {
      known.attempt.tell(new TaskAttempt.Told(order));
    } else if (order instanceof RunMap || order instanceof RunReduce) {
      // At once, so that the coordinator knows what has become of its order.
      if (room.hasEvicted(order.attempt().job())) {
        room.fail(TaskAttempt.running(order), order.isCurrent(), self.node());
        tellAll();
      } else if (room.isEnough() && hasRoomFor(order)) {
        begin(order);
        tellAll();
      } else {
        tell(List.of(order.attempt()));
      }
    }
  }

  private void settle(Running running, boolean committed) {
    Settle settle = new Settle(running.report.id(), committed);
    running.settled = true;
    outputs.tell(new MapOutputs.Settled(settle.attempt(), committed));
    running.attempt.tell(new TaskAttempt.Told(settle));
  }

  /**
   * Each job may have as many reduce tasks here as there are slots, so none waits for another's.
   */
  private boolean hasRoomFor(Order order) {
    if (order instanceof RunMap || !order.isCurrent()) {
      return busy() < setup.slots();
    }
    String job = order.attempt().job();
    return count(
            all ->
                all.is(TaskId.Kind.REDUCE)
                    && all.runs()
                    && !all.settled
                    && all.report.id().job().equals(job))
        < setup.slots();
  }

  private int busy() {
    return count(all -> all.usesSlot() || all.waitsForSlot());
  }

  private int count(Predicate<Running> which) {
    return (int) attempts.values().stream().filter(which).count();
  }

  private void begin(Order order) {
    AttemptId id = order.attempt();
    pipelines.begin(order);
    ActorRef<TaskAttempt.Command> attempt =
        context.spawn(TaskAttempt.create(order, setup, folder, jars, reports), id.toString());
    context.watchWith(attempt, new Gone(id.toString()));
    attempts.put(id.toString(), new Running(attempt, order, begun));
    if (jobs.putIfAbsent(id.job(), number) == null) {
      watch.watch(jobs.keySet());
    }
    begun++;
  }

  private Behavior<Command> onStands(AttemptReport report) {
    Running running = attempts.get(report.id().toString());
    if (running == null) {
      return Behaviors.same();
    }
    AttemptReport before = running.report;
    running.report = report;
    failed += report.state() == AttemptState.FAILED ? 1 : 0;
    if (report.state() == AttemptState.READY && running.is(TaskId.Kind.MAP) && !running.settled) {
      outputs.tell(new MapOutputs.Ready(report.id()));
    }
    boolean news =
        !running.runs()
            || report.fetches() != before.fetches()
            || report.known() != before.known()
            || !report.missing().equals(before.missing());
    return news ? fillSlots() : Behaviors.same();
  }

  private Behavior<Command> onGone(String attempt) {
    Running gone = attempts.remove(attempt);
    if (!gone.settled) {
      outputs.tell(new MapOutputs.Settled(gone.report.id(), false));
    }
    dropIfEvicted(gone.report.id().job());
    return gone.runs() ? fillSlots() : Behaviors.same();
  }

  /** Reduce tasks that have their input come first; coordinators hear of what is left. */
  private Behavior<Command> fillSlots() {
    while (!queued().isEmpty() && count(Running::usesSlot) < setup.slots()) {
      Running next = nextInTurn(queued());
      next.hasSlot = true;
      next.attempt.tell(TaskAttempt.SlotFree.INSTANCE);
    }
    return tellAll();
  }

  private List<Running> queued() {
    return attempts.values().stream().filter(Running::waitsForSlot).toList();
  }

  /** The first task of the user with the fewest slots here, and then of the one who came first. */
  private Running nextInTurn(List<Running> queued) {
    Comparator<Running> fewestSlots =
        Comparator.comparingInt(one -> count(all -> all.usesSlot() && all.owner.equals(one.owner)));
    Running first = Collections.min(queued, fewestSlots.thenComparingLong(one -> one.arrival));
    return queued.stream().filter(one -> one.owner.equals(first.owner)).findFirst().orElseThrow();
  }

  private Behavior<Command> tellAll() {
    tell(List.of());
    return Behaviors.same();
  }

  /** Only an idle worker's report to a registry that knows it may wait for the node's beat. */
  private Behavior<Command> onHeartbeat() {
    Duration quarter = setup.settings().heartbeatInterval().dividedBy(4);
    boolean waits = attempts.isEmpty() && Objects.equals(told, setup.registry().get());
    tell(List.of(), waits ? quarter : Duration.ZERO);
    return Behaviors.same();
  }

  private void tell(List<AttemptId> declined) {
    tell(declined, Duration.ZERO);
  }

  private void tell(List<AttemptId> declined, Duration slack) {
    setup
        .watch()
        .accept(
            new WorkerStatus(setup.slots(), count(Running::usesSlot), jobs.size(), begun, failed));
    Address registry = setup.registry().get();
    told = registry;
    if (registry != null) {
      setup
          .network()
          .sendWithBeat(
              registry,
              new WorkerReport(
                  self,
                  life,
                  ++number,
                  setup.rack(),
                  room.isEnough() ? setup.slots() : 0,
                  unsettled(false),
                  JobFormat.TABLES,
                  unsettled(true),
                  busy(),
                  declined,
                  room.full(),
                  room.evicted(),
                  setup.runner().isCold(),
                  setup.runner().whyNoSandbox(),
                  queued().stream().map(running -> running.report.id()).toList()),
              slack);
    }
  }

  private List<AttemptReport> unsettled(boolean current) {
    Stream<AttemptReport> present =
        attempts.values().stream()
            .filter(running -> !running.settled && running.current == current)
            .map(running -> running.report);
    return Stream.concat(present, room.unsettled(current)).toList();
  }

  private List<Running> attemptsOf(String job) {
    return attempts.values().stream().filter(all -> all.report.id().job().equals(job)).toList();
  }

  // ---- room on the disk

  private Behavior<Command> onRoom(RoomWatch.News news) {
    if (!(news instanceof RoomWatch.Evicted evicted)) {
      room.take(news);
    } else if (jobs.containsKey(evicted.job())) {
      room.take(news);
      evict(evicted.job());
    }
    return tellAll();
  }

  /** Reduce tasks will miss its map output, which is then made elsewhere (§3.3). */
  private void evict(String job) {
    for (Running running : attemptsOf(job)) {
      if (!running.settled) {
        if (running.report.state() != AttemptState.READY) {
          room.fail(running.report, running.current, self.node());
          failed += running.runs() ? 1 : 0;
        }
        settle(running, false);
      }
    }
    outputs.tell(new MapOutputs.JobEnded(job));
    dropIfEvicted(job);
  }

  private void dropIfEvicted(String job) {
    if (room.hasEvicted(job) && attemptsOf(job).isEmpty()) {
      pipelines.evict(job);
      dropFiles(job);
    }
  }

  private void dropFiles(String job) {
    disk.run(() -> folder.dropJob(job));
  }

  // ---- jobs that have ended

  private void onSeen(ReportSeen seen) {
    if (seen.life() != life) {
      return; // an answer to the worker before this one, whose reports had numbers of their own
    }
    if (seen.format() < JobFormat.CURRENT) {
      // A coordinator of fd3f04f6 has taken over. It does not see these, and runs their tasks anew.
      attempts.values().stream()
          .filter(running -> running.current && !running.settled)
          .forEach(running -> settle(running, false));
    }
    for (Map.Entry<String, Long> job : List.copyOf(jobs.entrySet())) {
      if (job.getValue() < seen.number() && !seen.jobs().contains(job.getKey())) {
        end(job.getKey());
      }
    }
    pipelines.endOthers(seen, jobs.keySet());
  }

  /** First its attempts go, then what it has left. */
  private void end(String job) {
    List<Running> left = attemptsOf(job);
    if (left.isEmpty()) {
      jobs.remove(job);
      room.forget(job);
      watch.watch(jobs.keySet());
      jars.forget(job);
      outputs.tell(new MapOutputs.JobEnded(job));
      setup.runner().endJob(job);
      dropFiles(job);
    }
    left.forEach(running -> settle(running, false));
  }
}
