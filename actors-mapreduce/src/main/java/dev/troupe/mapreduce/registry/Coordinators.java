package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.coordinator.Coordinator;
import dev.troupe.mapreduce.coordinator.Setup;
import dev.troupe.mapreduce.protocol.AttemptReport;
import dev.troupe.mapreduce.protocol.AttemptState;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceMessage.AskTimeline;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.protocol.RegisteredJob;
import dev.troupe.mapreduce.share.Offer;
import dev.troupe.mapreduce.share.Preemption;
import dev.troupe.mapreduce.share.Preemption.Claim;
import dev.troupe.mapreduce.share.SlotAllocator;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The registry's children: a coordinator for each running job, and the history that they share. */
public final class Coordinators<C> {

  /**
   * How the registry hears of its coordinators, by commands of its type {@code C}.
   *
   * @param statuses is told by each coordinator how its job stands
   */
  public record Commands<C>(
      ActorRef<JobStatus> statuses,
      Function<Offer, C> declined,
      BiFunction<Integer, ActorRef<Coordinator.Command>, C> stopped) {}

  private final ActorContext<C> registry;
  private final MapReduceSettings settings;
  private final NodeClock clock;
  private final Network network;
  private final JobFiles files;
  private final KnownWorkers workers;
  private final Commands<C> commands;
  private final Map<Integer, ActorRef<Coordinator.Command>> byNumber = new TreeMap<>();
  private final Map<String, ActorRef<Coordinator.Command>> byJob = new TreeMap<>();
  private final SlotAllocator allocator;
  private final Preemption preemption;
  private ActorRef<AttemptHistory.Command> history;
  private int spawned;
  private long nextPreemption;

  public Coordinators(
      ActorContext<C> registry,
      Commands<C> commands,
      MapReduceSettings settings,
      NodeClock clock,
      Network network,
      JobFiles files,
      KnownWorkers workers) {
    this.registry = registry;
    this.settings = settings;
    this.clock = clock;
    this.network = network;
    this.files = files;
    this.workers = workers;
    this.commands = commands;
    this.allocator = new SlotAllocator(settings.heartbeatInterval(), settings.workerTimeout());
    this.preemption = new Preemption(settings.limits().preemptAfter());
    this.nextPreemption = clock.monotonicNanos();
  }

  /** At each recovery of the registry, because a restart ends all its children. */
  public void beginAnew(List<String> resumedJobs) {
    byNumber.clear();
    byJob.clear();
    share();
    history =
        registry.spawn(AttemptHistory.create(settings, clock, network), "history-" + spawned++);
    resumedJobs.forEach(job -> history.tell(AttemptChange.takeover(job, clock.wallMillis())));
  }

  /** Spawns one for each started job that has none. */
  public void spawnMissing(RegistryState state) {
    for (RegisteredJob job : state.jobs().values()) {
      if (!job.waits() && !byNumber.containsKey(job.coordinator())) {
        byNumber.put(job.coordinator(), spawn(job.coordinator(), job.accepted()));
      }
    }
  }

  private ActorRef<Coordinator.Command> spawn(int number, JobAccepted job) {
    ActorRef<C> self = registry.getSelf();
    Setup setup =
        new Setup(
            number,
            job.job(),
            job.spec(),
            AcceptedJobs.splits(job),
            job.millis(),
            settings,
            clock,
            network,
            files.forJob(job.job()),
            commands.statuses(),
            AttemptHistory.listener(history, clock),
            offer -> self.tell(commands.declined().apply(offer)));
    ActorRef<Coordinator.Command> coordinator =
        registry.spawn(Coordinator.create(setup), "coordinator-" + number + "-" + spawned++);
    registry.watchWith(coordinator, commands.stopped().apply(number, coordinator));
    // The job need not wait for the workers' next reports.
    workers
        .heardWithin(settings.heartbeatInterval().multipliedBy(2))
        .forEach(report -> coordinator.tell(new Coordinator.Seen(report)));
    byJob.put(job.job(), coordinator);
    share();
    return coordinator;
  }

  /** Gives each coordinator the report, and its share of that worker's free slots. */
  public void passOn(WorkerReport report) {
    List<String> holders =
        claims(report).filter(Claim::holds).map(it -> it.attempt().job()).toList();
    SlotAllocator.Slots slots =
        new SlotAllocator.Slots(
            report.worker().node(),
            report.incarnation(),
            report.number(),
            report.freeSlots(),
            holders);
    List<Offer> offers = allocator.take(slots, clock.monotonicNanos());
    if (byJob.size() > 1) {
      send(offers);
    }
    tellAll(new Coordinator.Seen(report));
  }

  private static Stream<Claim> claims(WorkerReport report) {
    return report.attempts().stream()
        .filter(attempt -> attempt.state() == AttemptState.RUNNING && !attempt.fetches())
        .map(AttemptReport::id)
        .map(id -> new Claim(id, report.worker().node(), !report.queued().contains(id)));
  }

  /** Frees a slot if a user has waited too long for one. It reads all reports, so not too often. */
  public void preempt(JobStatuses standing) {
    long now = clock.monotonicNanos();
    if (now - nextPreemption < 0) {
      return;
    }
    nextPreemption = now + settings.heartbeatInterval().toNanos() / 2;
    List<WorkerReport> all = byJob.size() > 1 ? workers.reports() : List.of();
    List<WorkerReport> free = all.stream().filter(worker -> worker.freeSlots() > 0).toList();
    List<AttemptId> losers =
        preemption.check(
            all.stream()
                .flatMap(Coordinators::claims)
                .filter(claim -> byJob.containsKey(claim.attempt().job()))
                .toList(),
            byJob.keySet().stream().filter(standing::hasTasksLeft).toList(),
            job -> all.isEmpty() || free.stream().anyMatch(it -> it.noSpaceFor(job).isEmpty()),
            now);
    if (!losers.isEmpty()) {
      byJob.get(losers.get(0).job()).tell(new Coordinator.GiveWay(losers));
    }
  }

  public void declined(Offer offer) {
    send(allocator.decline(offer));
  }

  private void share() {
    send(allocator.share(byJob.keySet(), clock.monotonicNanos()));
  }

  private void send(List<Offer> offers) {
    offers.forEach(offer -> byJob.get(offer.job()).tell(new Coordinator.Offered(offer)));
  }

  public void tellAll(Coordinator.Command command) {
    byNumber.values().forEach(coordinator -> coordinator.tell(command));
  }

  public void kill(RegisteredJob job) {
    of(job).ifPresent(coordinator -> coordinator.tell(Coordinator.Kill.INSTANCE));
  }

  public void stop(RegisteredJob job) {
    of(job).ifPresent(registry::stop);
  }

  /** A job has none while it waits, and for a moment after a restart. */
  private Optional<ActorRef<Coordinator.Command>> of(RegisteredJob job) {
    return Optional.ofNullable(byNumber.get(job.coordinator()));
  }

  /** Whether its journal is free for another writer: not if it has one already, after a restart. */
  public boolean forget(int number, ActorRef<Coordinator.Command> stopped) {
    byJob.values().remove(stopped);
    share();
    return byNumber.remove(number, stopped);
  }

  /**
   * Has the history answer a request for a job's timeline.
   *
   * @param endedMillis when the job ended; 0 if it has not
   */
  public void showTimeline(AskTimeline ask, long endedMillis) {
    history.tell(new AttemptHistory.Show(ask, endedMillis));
  }
}
