package dev.troupe.raft.apply;

import dev.troupe.journal.disk.DiskJobs;
import dev.troupe.raft.Call;
import dev.troupe.raft.DiskStateMachine;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.SessionLimits;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.ClientMessage.Outcome;
import dev.troupe.raft.protocol.LargeReplies;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.Proposals.Waiter;
import dev.troupe.raft.protocol.ReplySender;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.raft.snapshot.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * A member's child that owns the state machine and the client sessions: applies what is committed,
 * in order, and answers the clients. Apart from the member, so that a slow command does not hold up
 * elections and heartbeats; and what is as long as the state is large, to restore it and to write
 * it down, is apart from both.
 */
public final class RaftApplier extends AbstractBehavior<RaftApplier.Command> {

  /** All that it accepts. */
  public sealed interface Command {}

  /** Committed entries, in the order of the log without gaps; some of them are waited for. */
  public record Apply(long firstIndex, Entries entries, List<Waiter> waiters) implements Command {}

  /**
   * Queries, to be answered from the state as it is when they come to be handled.
   *
   * @param timeMillis the member's clock, for answers that show how much time is left
   */
  public record Query(ClientMessage.Read read, long timeMillis) implements Command {}

  /**
   * A leader's entries, to be run before they are appended behind their outcomes.
   *
   * @param firstIndex of the entry with the outcomes
   * @param fresh they follow what is applied, and no earlier batch
   */
  public record Speculate(
      long term, long firstIndex, long timeMillis, List<Entry> entries, boolean fresh)
      implements Command {}

  public record Fetch(ClientMessage.FetchReply ask) implements Command {}

  /** Undoes all speculation: those entries may never be committed. */
  public enum Abandon implements Command {
    INSTANCE
  }

  /** A snapshot takes the place of the state. */
  public record Restore(SnapshotMeta snapshot) implements Command {}

  /** Asks for a snapshot of what is applied by now. */
  public enum TakeSnapshot implements Command {
    INSTANCE
  }

  /** Told to itself: the snapshot is the state now, or why it is not. */
  private record Restored(SnapshotMeta snapshot, Optional<Throwable> failure) implements Command {}

  /** All snapshots older than this one are of no use any more. */
  public record DeleteSnapshotsBefore(SnapshotMeta snapshot) implements Command {}

  /**
   * Told to the member after each batch.
   *
   * @param nextDeadline log time at which something expires next
   */
  public record Applied(long index, long nextDeadline) implements MemberProtocol.Command {}

  /** Asks the member for a snapshot of the entries up to this index or a later one. */
  public record SnapshotWanted(long index) implements MemberProtocol.Command {}

  /** Told to the member after each batch of queries: how many it held. */
  public record Answered(int queries) implements MemberProtocol.Command {}

  /** Told to the member when the snapshot is on disk, or why it is not. */
  public record SnapshotTaken(SnapshotMeta snapshot, Optional<String> failure)
      implements MemberProtocol.Command {}

  /** Told to itself. */
  record SlowAnswered(QueryRunner.Asked query, Optional<byte[]> reply, Optional<Throwable> failure)
      implements Command {}

  /** Told to itself at the end of a pause. */
  private enum Resume implements Command {
    INSTANCE
  }

  /** Told to itself: another thread has done its work with the machine, or has thrown. */
  private record Returned(Throwable failure) implements Command {}

  private record Receiver(String client, long incarnation) {}

  private final RaftSetup setup;
  private final Parent member;
  private final StateMachine machine;
  private final Optional<Checkpoints> onDisk;
  private final Prefetch prefetch;
  private final SessionTable sessions;
  private final StateRestorer restorer;
  private final Executor blocking;
  private final Executor diskJobs;
  private final Executor longWork;
  private final Logger log;

  /** No more than the mailbox would hold: the member has bounds for both. */
  private final Deque<Command> later = new ArrayDeque<>();

  private final Receive<Command> ready = createReceive();
  private final QueryRunner queries;
  private final TimeSlice slice;
  private final ReplayCost cost;
  private final Optional<Speculator> speculator;
  private long appliedIndex;
  private long restoredIndex;
  private long appliedTerm;
  private long appliedTime;
  private Entry lastEntry;

  private RaftApplier(ActorContext<Command> context, RaftSetup setup, Parent member) {
    super(context);
    this.log = context.getLog();
    this.longWork =
        setup.quickMachine()
            ? context
                .getSystem()
                .dispatchers()
                .lookup(DispatcherSelector.fromConfig(RaftSetup.APPLY_DISPATCHER))
            : null;
    this.setup = setup;
    this.member = member;
    this.slice = new TimeSlice(setup.clock());
    this.cost =
        new ReplayCost(
            RaftSettings.replay(context.getSystem().settings().config(), setup.group()).time());
    this.machine = MachineFaults.make(setup);
    this.onDisk =
        setup.snapshots() instanceof CheckpointFiles files
            ? Optional.of(new Checkpoints((DiskStateMachine) machine, files))
            : Optional.empty();
    this.prefetch = new Prefetch(machine, context.getLog());
    this.sessions =
        new SessionTable(SessionLimits.of(setup.settings().sessions()), machine.hasHugeReplies());
    this.restorer = new StateRestorer(setup, member, machine, sessions, onDisk);
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    this.diskJobs = DiskJobs.of(context.getSystem());
    this.queries = new QueryRunner(context, setup, member, machine, prefetch, blocking);
    this.speculator =
        machine instanceof SpeculativeMachine speculative
            ? Optional.of(new Speculator(context, setup, member, speculative, sessions, cost))
            : Optional.empty();
  }

  public static Behavior<Command> create(RaftSetup setup, Parent member) {
    Behavior<Command> applier = Behaviors.setup(context -> new RaftApplier(context, setup, member));
    return setup.observer().breaksDisks()
        ? Behaviors.supervise(applier)
            .onFailure(
                UncheckedIOException.class, SupervisorStrategy.stop().withLoggingEnabled(false))
        : applier;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Apply.class, this::onApply)
        .onMessage(Query.class, this::whenAdmitted)
        .onMessage(Speculate.class, this::whenAdmitted)
        .onMessage(Fetch.class, fetch -> onFetch(fetch.ask()))
        .onMessage(Abandon.class, abandon -> onAbandon())
        .onMessage(SlowAnswered.class, this::onSlowAnswered)
        .onMessage(Restore.class, this::onRestore)
        .onMessage(TakeSnapshot.class, this::whenAdmitted)
        .onMessage(DeleteSnapshotsBefore.class, this::onDelete)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  private Behavior<Command> onStop() {
    onDisk.ifPresent(Checkpoints::close);
    return this;
  }

  private Behavior<Command> whenAdmitted(Command message) {
    if (speculator.isPresent() && !speculator.get().admits(message)) {
      return this;
    }
    if (message instanceof Speculate batch) {
      speculator.orElseThrow().speculate(batch);
      return this;
    }
    return message instanceof Query query ? onQuery(query) : onTakeSnapshot();
  }

  private Behavior<Command> onAbandon() {
    speculator.orElseThrow().abandon(this::whenAdmitted);
    return this;
  }

  private Behavior<Command> onApply(Apply batch) {
    if (speculator.isPresent() && speculator.get().hasDiverged()) {
      return this;
    }
    ApplyQueue entries = new ApplyQueue(prefetch, appliedIndex);
    entries.add(batch);
    onDisk.ifPresent(Checkpoints::ensureOpen);
    return applyAll(entries);
  }

  private Behavior<Command> applyAll(ApplyQueue entries) {
    if (entries.peek() == null) {
      return this;
    }
    if (later.peek() instanceof TakeSnapshot) {
      whenAdmitted(later.remove());
    }
    if (mayTakeLong(entries.peek())) {
      return applyElsewhere(entries);
    }
    boolean pauses;
    try {
      pauses = applySlice(entries, this::mayTakeLong);
    } catch (SpeculativeMachine.Diverged e) {
      speculator.orElseThrow().diverge(appliedIndex + 1, e);
      return this;
    }
    afterSlice();
    return pauses ? pause(entries) : applyAll(entries);
  }

  private boolean mayTakeLong(Entry entry) {
    return setup.quickMachine() && (queries.holdsLongOne() || isLong(entry));
  }

  private boolean isLong(Entry entry) {
    return entry.kind() == Entry.Kind.OF_PARTS
        || (entry.kind() == Entry.Kind.COMMAND && machine.mayTakeLong(entry.command()));
  }

  private Behavior<Command> onFetch(ClientMessage.FetchReply ask) {
    LargeReplies.window(
            ask, sessions.kept(ask.session(), ask.sequence()), setup.settings().maxAppendBytes())
        .forEach(part -> setup.network().toClient(ask.client(), part));
    return this;
  }

  /** The batches that wait go along, since each change of threads takes time. */
  private Behavior<Command> applyElsewhere(ApplyQueue entries) {
    while (later.peek() instanceof Apply) {
      entries.add((Apply) later.remove());
    }
    return elsewhere(
        () -> {
          applySlice(entries, entry -> false);
          afterSlice();
        },
        () -> applyAll(entries));
  }

  /** Applies at least one entry, and answers. True if it stops because its time is used up. */
  private boolean applySlice(ApplyQueue entries, Predicate<Entry> stopsBefore) {
    Map<Receiver, ReplySender> senders = new LinkedHashMap<>();
    boolean pauses;
    long began = now();
    slice.resume();
    do {
      Entry entry = entries.peek();
      lastEntry = entry;
      SessionTable.Result result = applyOrStop(appliedIndex + 1, entry);
      appliedIndex++;
      appliedTerm = entry.term();
      pauses = slice.isUsedUp();
      Waiter waiter = entries.remove(appliedIndex);
      if (waiter != null && LargeReplies.isLarge(result.reply()) && isLong(entry)) {
        setup
            .network()
            .toClient(waiter.client(), LargeReplies.announcement(waiter, result.reply()));
      } else if (waiter != null) {
        senders
            .computeIfAbsent(
                new Receiver(waiter.client(), waiter.incarnation()),
                to -> replies(to.client(), to.incarnation()))
            .add(waiter.id(), result.outcome(), result.reply());
      }
    } while (!pauses && entries.peek() != null && !stopsBefore.test(entries.peek()));
    cost.add(now() - began);
    senders.values().forEach(ReplySender::flush);
    return pauses;
  }

  private void afterSlice() {
    reportApplied(nextDeadlineOrStop(lastEntry));
    lastEntry = null;
    if (cost.takeSnapshotRequest()) {
      member.tell(new SnapshotWanted(appliedIndex));
    }
    speculator.ifPresent(it -> it.onApplied(appliedIndex, this::whenAdmitted));
  }

  /** Lends the state to another thread, so that heartbeats go on. All else waits meanwhile. */
  private Behavior<Command> elsewhere(Runnable work, Supplier<Behavior<Command>> then) {
    ActorRef<Command> self = getContext().getSelf();
    longWork.execute(() -> self.tell(new Returned(MachineFaults.thrownBy(work))));
    return awaiting(
        Returned.class,
        returned -> {
          MachineFaults.rethrow(returned.failure());
          return then.get();
        });
  }

  /**
   * Reads the mailbox, for a snapshot that is due. A quick machine also leaves the members' thread
   * to them, and to their sockets, until the scheduler's next tick.
   */
  private Behavior<Command> pause(ApplyQueue rest) {
    if (setup.quickMachine()) {
      getContext().scheduleOnce(Duration.ofMillis(1), getContext().getSelf(), Resume.INSTANCE);
    } else {
      getContext().getSelf().tell(Resume.INSTANCE);
    }
    return awaiting(Resume.class, resume -> applyAll(rest));
  }

  /** Not with Pekko's stash, which would go through all that waits at each further wait. */
  private <M extends Command> Behavior<Command> awaiting(
      Class<M> type, Function<M, Behavior<Command>> then) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof TakeSnapshot && type != Restored.class) {
            later.addFirst(message); // the entries that wait may take minutes
            return Behaviors.same();
          }
          if (!type.isInstance(message)) {
            later.add(message);
            return Behaviors.same();
          }
          Behavior<Command> next = then.apply(type.cast(message));
          while (equals(next) && !later.isEmpty()) {
            next = ready.receiveMessage(later.remove());
          }
          return next;
        });
  }

  private ReplySender replies(String client, long incarnation) {
    int maxBytes = setup.settings().maxAppendBytes();
    return new ReplySender(setup.network(), client, incarnation, maxBytes, () -> appliedIndex);
  }

  private SessionTable.Result applyOrStop(long index, Entry entry) {
    try {
      if (speculator.isPresent()) {
        speculator.get().before(index, entry);
      }
      return apply(index, entry);
    } catch (Throwable e) {
      if (speculator.isPresent() && e instanceof SpeculativeMachine.Diverged diverged) {
        throw diverged;
      }
      MachineFaults.requireOwn(e);
      MachineFaults.requireWorkingDisk(setup, e);
      throw new StopsForGood.ApplyFailed(setup, index, entry, e);
    }
  }

  private long nextDeadlineOrStop(Entry last) {
    try {
      return nextDeadline();
    } catch (Throwable e) {
      MachineFaults.requireOwn(e);
      throw new StopsForGood.ApplyFailed(setup, appliedIndex, last, e);
    }
  }

  private SessionTable.Result apply(long index, Entry entry) {
    if (entry.kind() == Entry.Kind.NO_OP) {
      machine.newLeader(Math.max(appliedTime, entry.timeMillis()));
    }
    if (entry.timeMillis() > appliedTime) {
      appliedTime = entry.timeMillis();
      sessions.advanceTime(appliedTime);
      machine.advanceTime(appliedTime);
    }
    return switch (entry.kind()) {
      case NO_OP -> newTerm(entry);
      case TICK -> {
        machine.tick(appliedTime);
        yield SessionTable.Result.of(Outcome.REPLY);
      }
      case CONFIGURATION -> SessionTable.Result.of(Outcome.REPLY);
      case OPEN_SESSION -> sessions.open(index, appliedTime, entry.command());
      case COMMAND -> command(index, entry);
      case PART -> sessions.keepPart(entry);
      case OF_PARTS ->
          sessions.executeParts(entry, command -> machine.apply(index, appliedTime, command));
    };
  }

  /** The leader's settings hold from here on, whatever our own are. */
  private SessionTable.Result newTerm(Entry entry) {
    Optional<SessionLimits> limits = SessionLimits.fromBytes(entry.command());
    boolean changed = limits.filter(ofTheLog -> !ofTheLog.equals(sessions.limits())).isPresent();
    if (changed) {
      sessions.adopt(limits.get());
    }
    SessionLimits own = SessionLimits.of(setup.settings().sessions());
    if (changed && !limits.get().equals(own)) {
      log.warn(
          "troupe.raft.session differs among the nodes of group {}: {} of the leader of term {}"
              + " holds on all members; {} of {} does not",
          setup.group(),
          limits.get(),
          entry.term(),
          own,
          setup.self());
    }
    return SessionTable.Result.of(Outcome.REPLY);
  }

  private SessionTable.Result command(long index, Entry entry) {
    return entry.session() == Call.NO_SESSION
        ? new SessionTable.Result(Outcome.REPLY, machine.apply(index, appliedTime, entry.command()))
        : sessions.execute(entry, () -> machine.apply(index, appliedTime, entry.command()));
  }

  private Behavior<Command> onQuery(Query query) {
    onDisk.ifPresent(Checkpoints::ensureOpen);
    Runnable answer = () -> queries.onRead(query.read(), query.timeMillis());
    if (setup.quickMachine() && query.read().queries().stream().anyMatch(machine::mayTakeLong)) {
      return elsewhere(answer, () -> this);
    }
    answer.run();
    return this;
  }

  private Behavior<Command> onSlowAnswered(SlowAnswered answered) {
    queries.onSlowAnswered(answered);
    return this;
  }

  private long nextDeadline() {
    return Math.min(machine.nextDeadline(), sessions.nextDeadline());
  }

  private void reportApplied(long nextDeadline) {
    member.tell(new Applied(appliedIndex, nextDeadline));
    queries.onApplied(appliedIndex, appliedTime, nextDeadline);
  }

  private long now() {
    return setup.clock().monotonicNanos();
  }

  // ---- snapshots

  private Behavior<Command> onTakeSnapshot() {
    if (appliedIndex == restoredIndex) { // the snapshot that was restored is just this
      member.tell(new SnapshotTaken(SnapshotMeta.NONE, Optional.empty()));
      return this;
    }
    cost.reset();
    long began = now();
    Supplier<SnapshotMeta> writing;
    try {
      writing = capture(new SnapshotMeta(appliedIndex, appliedTerm, appliedTime, 0, 0));
    } catch (Throwable e) { // without a snapshot the log grows, but the group serves
      MachineFaults.requireOwn(e);
      getContext().getLog().error("the state could not be captured for a snapshot", e);
      member.tell(new SnapshotTaken(SnapshotMeta.NONE, Optional.of(e.toString())));
      return this;
    }
    cost.snapshotBegins();
    CompletableFuture.supplyAsync(timed(writing, now() - began), diskJobs)
        .whenComplete(
            (meta, failure) ->
                member.tell(
                    new SnapshotTaken(
                        failure == null ? meta : SnapshotMeta.NONE,
                        Optional.ofNullable(failure).map(Throwable::toString))));
    return this;
  }

  /** Counts from the job's start, as it may wait long behind those of other groups. */
  private <T> Supplier<T> timed(Supplier<T> onSnapshot, long nanosBefore) {
    return () -> {
      long began = now();
      try {
        return onSnapshot.get();
      } finally {
        cost.snapshotTook(nanosBefore + now() - began);
      }
    };
  }

  private Supplier<SnapshotMeta> capture(SnapshotMeta at) throws IOException {
    SessionTable.Captured captured = sessions.capture();
    if (onDisk.isPresent()) {
      return onDisk.get().take(at, captured);
    }
    StateMachine.Capture state = machine.capture();
    return () ->
        SnapshotWriter.write(
            setup.snapshots(), at.index(), at.term(), at.timeMillis(), captured, state);
  }

  /** Reads on a thread that may block; all else waits until it is done. */
  private Behavior<Command> onRestore(Restore restore) {
    SnapshotMeta snapshot = restore.snapshot();
    cost.reset();
    speculator.ifPresent(it -> it.beforeRestore(snapshot));
    if (onDisk.isPresent()) { // only links; and no thread may touch the folder after this actor
      return onRestored(new Restored(snapshot, restorer.failureOfReading(snapshot)));
    }
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(
                timed(() -> restorer.failureOfReading(snapshot), 0), blocking),
            (failure, error) ->
                new Restored(snapshot, error == null ? failure : Optional.of(error)));
    return awaiting(Restored.class, this::onRestored);
  }

  private Behavior<Command> onRestored(Restored restored) {
    SnapshotMeta snapshot = restored.snapshot();
    Throwable cause = restored.failure().map(Throwable::getCause).orElse(null);
    if (speculator.isPresent() && cause instanceof SpeculativeMachine.Diverged diverged) {
      speculator.get().diverge(snapshot.index(), diverged);
      return this;
    }
    restored.failure().ifPresent(failure -> restorer.notRestored(snapshot, failure));
    appliedIndex = snapshot.index();
    restoredIndex = snapshot.index();
    appliedTerm = snapshot.term();
    appliedTime = snapshot.timeMillis();
    reportApplied(nextDeadline());
    speculator.ifPresent(it -> it.onApplied(appliedIndex, this::whenAdmitted));
    return this;
  }

  private Behavior<Command> onDelete(DeleteSnapshotsBefore before) {
    long index = before.snapshot().index();
    speculator.ifPresent(it -> it.onSnapshotDurable(index));
    CompletableFuture.runAsync(
        () -> SnapshotWriter.deleteBefore(setup.snapshots(), index), diskJobs);
    return this;
  }
}
