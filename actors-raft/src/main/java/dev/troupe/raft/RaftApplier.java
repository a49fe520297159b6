package dev.troupe.raft;

import dev.troupe.journal.DiskJobs;
import dev.troupe.raft.ClientMessage.Outcome;
import dev.troupe.raft.Proposals.Waiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;

/**
 * A member's child that owns the state machine and the client sessions: applies what is committed,
 * in order, and answers the clients. Apart from the member, so that a slow command does not hold up
 * elections and heartbeats; and what is as long as the state is large, to restore it and to write
 * it down, is apart from both.
 */
final class RaftApplier extends AbstractBehavior<RaftApplier.Command> {

  /** All that it accepts. */
  sealed interface Command {}

  /** Committed entries, in the order of the log without gaps; some of them are waited for. */
  record Apply(long firstIndex, Entries entries, List<Waiter> waiters) implements Command {}

  /**
   * Queries, to be answered from the state as it is when they come to be handled.
   *
   * @param timeMillis the member's clock, for answers that show how much time is left
   */
  record Query(ClientMessage.Read read, long timeMillis) implements Command {}

  /**
   * A leader's entries, to be run before they are appended behind their outcomes.
   *
   * @param firstIndex of the entry with the outcomes
   * @param fresh they follow what is applied, and no earlier batch
   */
  record Speculate(long term, long firstIndex, long timeMillis, List<Entry> entries, boolean fresh)
      implements Command {}

  /** Undoes all speculation: those entries may never be committed. */
  enum Abandon implements Command {
    INSTANCE
  }

  /** A snapshot takes the place of the state. */
  record Restore(SnapshotMeta snapshot) implements Command {}

  /** Asks for a snapshot of what is applied by now. */
  enum TakeSnapshot implements Command {
    INSTANCE
  }

  /** Told to itself: the snapshot is the state now, or why it is not. */
  private record Restored(SnapshotMeta snapshot, Optional<Throwable> failure) implements Command {}

  /** All snapshots older than this one are of no use any more. */
  record DeleteSnapshotsBefore(SnapshotMeta snapshot) implements Command {}

  /**
   * Told to the member after each batch.
   *
   * @param nextDeadline log time at which something expires next
   */
  record Applied(long index, long nextDeadline) implements RaftNode.Command {}

  /** Told to the member after each batch of queries: how many it held. */
  record Answered(int queries) implements RaftNode.Command {}

  /** Told to the member when the snapshot is on disk, or why it is not. */
  record SnapshotTaken(SnapshotMeta snapshot, Optional<String> failure)
      implements RaftNode.Command {}

  /** Told to itself. */
  record SlowAnswered(QueryRunner.Asked query, Optional<byte[]> reply, Optional<Throwable> failure)
      implements Command {}

  /** Told to itself at the end of a pause. */
  private enum Resume implements Command {
    INSTANCE
  }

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
  private final StashBuffer<Command> later;
  private final QueryRunner queries;
  private final TimeSlice slice;
  private final Optional<Speculator> speculator;
  private long appliedIndex;
  private long restoredIndex;
  private long appliedTerm;
  private long appliedTime;

  private RaftApplier(
      ActorContext<Command> context, StashBuffer<Command> later, RaftSetup setup, Parent member) {
    super(context);
    this.later = later;
    this.setup = setup;
    this.member = member;
    this.slice = new TimeSlice(setup.clock());
    this.machine = MachineFaults.make(setup);
    this.onDisk =
        setup.snapshots() instanceof CheckpointFiles files
            ? Optional.of(new Checkpoints((DiskStateMachine) machine, files))
            : Optional.empty();
    this.prefetch = new Prefetch(machine, context.getLog());
    this.sessions = new SessionTable(SessionLimits.of(setup.settings().sessions()));
    this.restorer = new StateRestorer(setup, machine, sessions, onDisk);
    this.blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    this.diskJobs = DiskJobs.of(context.getSystem());
    this.queries = new QueryRunner(context, setup, member, machine, prefetch, blocking);
    this.speculator =
        machine instanceof SpeculativeMachine speculative
            ? Optional.of(new Speculator(context, setup, member, speculative, sessions))
            : Optional.empty();
  }

  static Behavior<Command> create(RaftSetup setup, Parent member) {
    Behavior<Command> applier =
        Behaviors.withStash(
            Integer
                .MAX_VALUE, // no more than the mailbox would hold: the member has bounds for both
            stash -> Behaviors.setup(context -> new RaftApplier(context, stash, setup, member)));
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
    if (batch.firstIndex() != appliedIndex + 1) {
      throw new IllegalStateException(
          "entry " + batch.firstIndex() + " cannot follow " + appliedIndex);
    }
    onDisk.ifPresent(Checkpoints::ensureOpen);
    return applyAll(prefetch.ahead(batch.entries()), batch.waiters(), 0);
  }

  private Behavior<Command> applyAll(Iterator<Entry> entries, List<Waiter> waiters, int answered) {
    Map<Receiver, ReplySender> senders = new LinkedHashMap<>();
    int waiting = answered;
    Entry last = null;
    boolean pauses = false;
    slice.resume();
    speculator.ifPresent(Speculator::beginWork);
    while (!pauses && entries.hasNext()) {
      Entry entry = entries.next();
      last = entry;
      SessionTable.Result result;
      try {
        result = applyOrStop(appliedIndex + 1, entry);
      } catch (SpeculativeMachine.Diverged e) {
        speculator.orElseThrow().diverge(appliedIndex + 1, e);
        return this;
      }
      appliedIndex++;
      appliedTerm = entry.term();
      pauses = setup.quickMachine() && slice.isUsedUp();
      if (waiting < waiters.size() && waiters.get(waiting).index() == appliedIndex) {
        Waiter waiter = waiters.get(waiting++);
        senders
            .computeIfAbsent(
                new Receiver(waiter.client(), waiter.incarnation()),
                to -> replies(to.client(), to.incarnation()))
            .add(waiter.id(), result.outcome(), result.reply());
      }
    }
    senders.values().forEach(ReplySender::flush);
    reportApplied(nextDeadlineOrStop(last));
    speculator.ifPresent(it -> it.onApplied(appliedIndex, this::whenAdmitted));
    return pauses ? pause(entries, waiters, waiting) : this;
  }

  /** Leaves the members' thread to them, and to their sockets, until the scheduler's next tick. */
  private Behavior<Command> pause(Iterator<Entry> rest, List<Waiter> waiters, int answered) {
    getContext().scheduleOnce(Duration.ofMillis(1), getContext().getSelf(), Resume.INSTANCE);
    return Behaviors.receive(Command.class)
        .onMessageEquals(
            Resume.INSTANCE,
            () -> later.unstashAll(rest.hasNext() ? applyAll(rest, waiters, answered) : this))
        .onAnyMessage(this::keepForLater)
        .build();
  }

  private Behavior<Command> keepForLater(Command message) {
    later.stash(message);
    return Behaviors.same();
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
      getContext()
          .getLog()
          .warn(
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
    queries.onRead(query.read(), query.timeMillis());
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

  // ---- snapshots

  private Behavior<Command> onTakeSnapshot() {
    if (appliedIndex == restoredIndex) { // the snapshot that was restored is just this
      member.tell(new SnapshotTaken(SnapshotMeta.NONE, Optional.empty()));
      return this;
    }
    Supplier<SnapshotMeta> writing;
    try {
      writing = capture(new SnapshotMeta(appliedIndex, appliedTerm, appliedTime, 0, 0));
    } catch (Throwable e) { // without a snapshot the log grows, but the group serves
      MachineFaults.requireOwn(e);
      getContext().getLog().error("the state could not be captured for a snapshot", e);
      member.tell(new SnapshotTaken(SnapshotMeta.NONE, Optional.of(e.toString())));
      return this;
    }
    CompletableFuture.supplyAsync(writing, diskJobs)
        .whenComplete(
            (meta, failure) ->
                member.tell(
                    new SnapshotTaken(
                        failure == null ? meta : SnapshotMeta.NONE,
                        Optional.ofNullable(failure).map(Throwable::toString))));
    return this;
  }

  private Supplier<SnapshotMeta> capture(SnapshotMeta at) throws IOException {
    SessionTable.Captured captured = sessions.capture();
    if (onDisk.isPresent()) {
      return onDisk.get().take(at, captured);
    }
    StateMachine.Capture state = speculator.map(Speculator::capture).orElseGet(machine::capture);
    return () ->
        SnapshotWriter.write(
            setup.snapshots(), at.index(), at.term(), at.timeMillis(), captured, state);
  }

  /** Reads on a thread that may block; all else waits until it is done. */
  private Behavior<Command> onRestore(Restore restore) {
    SnapshotMeta snapshot = restore.snapshot();
    speculator.ifPresent(it -> it.beforeRestore(snapshot));
    if (onDisk.isPresent()) { // only links; and no thread may touch the folder after this actor
      return onRestored(new Restored(snapshot, restorer.failureOfReading(snapshot)));
    }
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(() -> restorer.failureOfReading(snapshot), blocking),
            (failure, error) ->
                new Restored(snapshot, error == null ? failure : Optional.of(error)));
    return Behaviors.receive(Command.class)
        .onMessage(Restored.class, this::onRestored)
        .onAnyMessage(this::keepForLater)
        .build();
  }

  private Behavior<Command> onRestored(Restored restored) {
    SnapshotMeta snapshot = restored.snapshot();
    Throwable cause = restored.failure().map(Throwable::getCause).orElse(null);
    if (speculator.isPresent() && cause instanceof SpeculativeMachine.Diverged diverged) {
      speculator.get().diverge(snapshot.index(), diverged);
      return later.unstashAll(this);
    }
    restored.failure().ifPresent(failure -> restorer.notRestored(snapshot, failure));
    appliedIndex = snapshot.index();
    restoredIndex = snapshot.index();
    appliedTerm = snapshot.term();
    appliedTime = snapshot.timeMillis();
    reportApplied(nextDeadline());
    speculator.ifPresent(it -> it.onApplied(appliedIndex, this::whenAdmitted));
    return later.unstashAll(this);
  }

  private Behavior<Command> onDelete(DeleteSnapshotsBefore before) {
    long index = before.snapshot().index();
    speculator.ifPresent(it -> it.onSnapshotDurable(index));
    CompletableFuture.runAsync(
        () -> SnapshotWriter.deleteBefore(setup.snapshots(), index), diskJobs);
    return this;
  }
}
