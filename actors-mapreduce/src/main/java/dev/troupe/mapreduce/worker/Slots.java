package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.MapReduceActors;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Order;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ReportSeen;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Settle;
import dev.troupe.mapreduce.protocol.MapReduceMessage.ToWorker;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.scratch.SpaceWatch;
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
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Runs a worker's tasks (§3.1). Each slot is idle, or runs a {@link TaskAttempt}. A reduce task
 * takes a slot only when it has its input, so it never waits in the slot that a map task needs. The
 * worker tells regularly, and whenever an attempt ends, how all of them stand; whoever coordinates
 * can begin anew with that.
 */
public final class Slots {

  /** The jobs and map outputs that are on the disk after a restart. */
  public record Found(List<String> jobs, List<AttemptId> outputs) {}

  /**
   * The ways into the worker's mailbox.
   *
   * @param watch has the end of an attempt's actor reported, with the attempt's id
   */
  public record Mailbox(
      ActorRef<AttemptReport> reports,
      ActorRef<ToWorker> network,
      Consumer<SpaceWatch.News> room,
      BiConsumer<ActorRef<?>, String> watch) {}

  /** An attempt that this worker has. */
  private static final class Running {
    final ActorRef<TaskAttempt.Command> attempt;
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

  private final ActorContext<?> context;
  private final WorkerSetup setup;
  private final Folder folder;
  private final LocalDisk disk;
  private final JobJars jars;
  private final KeptPipelines pipelines;
  private final Room room = new Room();
  private final SpaceWatch watch;
  private final Address self;
  private final long incarnation;
  private final Mailbox mailbox;
  private final ActorRef<MapOutputs.Command> outputs;
  private final SortedMap<String, Running> attempts = new TreeMap<>();

  /** Jobs of which something is here, with the number of the last report before they came. */
  private final Map<String, Long> jobs = new TreeMap<>();

  private long number;
  private Address told;
  private long begun;
  private long failed;

  public Slots(
      ActorContext<?> context,
      Mailbox mailbox,
      WorkerSetup setup,
      SpaceWatch.Starter starter,
      Found found) {
    this.context = context;
    this.setup = setup;
    this.folder = new Folder(setup.folder());
    this.disk = new LocalDisk(setup.io());
    this.jars = new JobJars(setup.files(), disk, folder);
    this.pipelines = new KeptPipelines(setup, jars, this::dropFiles);
    this.incarnation = setup.random().nextLong();
    this.mailbox = mailbox;
    this.self = setup.network().register(MapReduceActors.WORKER, ToWorker.class, mailbox.network());
    found.jobs().forEach(job -> jobs.put(job, 0L));
    this.outputs = context.spawn(MapOutputs.create(setup, incarnation, found.outputs()), "outputs");
    this.watch = starter.start(mailbox.room());
    watch.watch(jobs.keySet());
    tellAll();
  }

  /** Puts the worker's folder in order. */
  public static CompletionStage<Found> restart(WorkerSetup setup) {
    Folder folder = new Folder(setup.folder());
    return new LocalDisk(setup.io())
        .get(
            () -> {
              List<String> jobs = folder.restart();
              return new Found(jobs, folder.outputs(jobs));
            });
  }

  public void close() {
    watch.close();
  }

  public void onMessage(ToWorker message) {
    if (message instanceof ReportSeen seen) {
      onSeen(seen);
    } else if (message instanceof Order order) {
      onOrder(order);
    }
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
    } else if (canBegin(order)) {
      // At once, so that the coordinator knows what has become of its order.
      if (room.hasEvicted(order.attempt().job())) {
        room.fail(TaskAttempt.running(order), self.node());
        tellAll();
      } else if (room.isEnough() && hasSpaceFor(order)) {
        begin(order);
        tellAll();
      } else {
        tell(List.of(order.attempt()));
      }
    }
  }

  /** A task in another format would need other rules, so it is left to other workers. */
  private static boolean canBegin(Order order) {
    return (order instanceof RunMap map && map.format() == JobFormat.OF_JOBS)
        || (order instanceof RunReduce reduce && reduce.format() == JobFormat.OF_JOBS);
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
  private boolean hasSpaceFor(Order order) {
    if (order instanceof RunMap) {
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
        context.spawn(
            TaskAttempt.create(order, setup, folder, jars, mailbox.reports()), id.toString());
    mailbox.watch().accept(attempt, id.toString());
    attempts.put(id.toString(), new Running(attempt, order, begun));
    if (jobs.putIfAbsent(id.job(), number) == null) {
      watch.watch(jobs.keySet());
    }
    begun++;
  }

  public void onStands(AttemptReport report) {
    Running running = attempts.get(report.id().toString());
    if (running == null) {
      return;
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
    if (news) {
      fillSlots();
    }
  }

  public void onGone(String attempt) {
    Running gone = attempts.remove(attempt);
    if (!gone.settled) {
      outputs.tell(new MapOutputs.Settled(gone.report.id(), false));
    }
    dropIfEvicted(gone.report.id().job());
    if (gone.runs()) {
      fillSlots();
    }
  }

  /** Reduce tasks that have their input come first; coordinators hear of what is left. */
  private void fillSlots() {
    while (!queued().isEmpty() && count(Running::usesSlot) < setup.slots()) {
      Running next = nextInTurn(queued());
      next.hasSlot = true;
      next.attempt.tell(TaskAttempt.SlotFree.INSTANCE);
    }
    tellAll();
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

  private void tellAll() {
    tell(List.of());
  }

  /** Only an idle worker's report to a registry that knows it may wait for the node's beat. */
  public void onHeartbeat() {
    Duration quarter = setup.settings().heartbeatInterval().dividedBy(4);
    boolean waits = attempts.isEmpty() && Objects.equals(told, setup.registry().get());
    tell(List.of(), waits ? quarter : Duration.ZERO);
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
                  incarnation,
                  ++number,
                  setup.rack(),
                  room.isEnough() ? setup.slots() : 0,
                  List.of(),
                  setup.clusterVersion().getAsInt(),
                  unsettled(),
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

  private List<AttemptReport> unsettled() {
    Stream<AttemptReport> present =
        attempts.values().stream()
            .filter(running -> !running.settled)
            .map(running -> running.report);
    return Stream.concat(present, room.unsettled()).toList();
  }

  private List<Running> attemptsOf(String job) {
    return attempts.values().stream().filter(all -> all.report.id().job().equals(job)).toList();
  }

  // ---- space on the disk

  public void onSpace(SpaceWatch.News news) {
    if (!(news instanceof SpaceWatch.Evicted evicted)) {
      room.take(news);
    } else if (jobs.containsKey(evicted.job())) {
      room.take(news);
      evict(evicted.job());
    }
    tellAll();
  }

  /** Reduce tasks will miss its map output, which is then made elsewhere (§3.3). */
  private void evict(String job) {
    for (Running running : attemptsOf(job)) {
      if (!running.settled) {
        if (running.report.state() != AttemptState.READY) {
          room.fail(running.report, self.node());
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
    if (seen.incarnation() != incarnation) {
      return; // an answer to the worker before this one, whose reports had numbers of their own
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
