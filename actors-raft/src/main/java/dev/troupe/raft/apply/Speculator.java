package dev.troupe.raft.apply;

import dev.troupe.raft.Call;
import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.SpeculativeMachine;
import dev.troupe.raft.apply.RaftApplier.Command;
import dev.troupe.raft.apply.RaftApplier.Query;
import dev.troupe.raft.apply.RaftApplier.Speculate;
import dev.troupe.raft.apply.RaftApplier.TakeSnapshot;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * The part of {@link RaftApplier} for a {@link SpeculativeMachine}. It runs a leader's batches
 * ahead of the log, and keeps queries and snapshots away from a state that nobody may see.
 */
public final class Speculator {

  /** Told to the member once, at the applier's start. */
  public enum Started implements MemberProtocol.Command {
    INSTANCE
  }

  /**
   * Answers a {@link Speculate}.
   *
   * @param taken how many of the offered entries were run
   * @param entries to be appended in their place, which begin with the outcomes and the firings
   * @param unchecked the log still lacks the fingerprint of the state after them
   */
  public record Speculated(
      long term, long firstIndex, int taken, List<Entry> entries, boolean unchecked)
      implements MemberProtocol.Command {
    /** The first index of a batch that has to be run again. */
    static final long NOWHERE = 0;
  }

  /** Slow commands go out in several batches, so that the followers work meanwhile. */
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final RaftSetup setup;
  private final Parent member;
  private final SpeculativeMachine machine;
  private final SessionTable sessions;
  private final RaftSettings.Replay replay;
  private final ReplayCost cost;

  /** Bounded, as the member bounds its queries and asks for one batch and snapshot at a time. */
  private final Queue<Command> waiting = new ArrayDeque<>();

  private SessionTable sessionsAhead;
  private boolean diverged;
  private long restoredIndex;

  public Speculator(
      ActorContext<?> context,
      RaftSetup setup,
      Parent member,
      SpeculativeMachine machine,
      SessionTable sessions,
      ReplayCost cost) {
    this.cost = cost;
    this.setup = setup;
    this.member = member;
    this.machine = machine;
    this.sessions = sessions;
    this.replay = RaftSettings.replay(context.getSystem().settings().config(), setup.group());
    member.tell(Started.INSTANCE);
  }

  /** False if the message has to wait for a settled state, or was refused. */
  boolean admits(Command message) {
    if (diverged) {
      refuse(message);
      return false;
    }
    // A batch waits behind a query, which the batches would otherwise keep waiting for ever.
    boolean waits =
        message instanceof Speculate batch
            ? !batch.fresh() && !waiting.isEmpty()
            : !machine.isSettled();
    if (waits) {
      waiting.add(message);
    }
    return !waits;
  }

  /** Hands back the waiting messages, once the state is settled. */
  private void release(Consumer<Command> handler) {
    if (machine.isSettled() && !waiting.isEmpty()) {
      List<Command> due = List.copyOf(waiting);
      waiting.clear();
      due.stream().filter(message -> !(message instanceof Speculate)).forEach(handler);
      due.stream().filter(Speculate.class::isInstance).forEach(handler);
    }
  }

  private void refuse(Command message) {
    if (message instanceof Query query) {
      ClientMessage.Read read = query.read();
      RaftNetwork network = setup.network();
      network.toClient(
          read.client(), read.refused(ClientMessage.Refusal.BUSY, Optional.empty(), 0));
      member.tell(new QueriesRefused(read.client()));
      member.tell(new RaftApplier.Answered(read.queries().size()));
    } else if (message instanceof TakeSnapshot) {
      member.tell(new RaftApplier.SnapshotTaken(SnapshotMeta.NONE, Optional.empty()));
    }
  }

  /** Runs the entries through a copy of the sessions, so that repeats are known as such (§8). */
  public void speculate(Speculate batch) {
    long start = now();
    if (batch.fresh()) {
      sessionsAhead = sessions.copy();
    }
    machine.acceptChanges(false);
    List<Entry> entries = fireTimers(batch, start);
    int fired = entries.size();
    for (Entry entry : batch.entries()) {
      if (machine.nextDeadline() <= entry.timeMillis()) {
        break; // the next batch begins with that timer
      }
      entries.add(speculate(batch.firstIndex() + 1 + entries.size(), entry));
      if (now() - start > BATCH_NANOS) {
        break;
      }
    }
    if (!machine.confirmBatch()) {
      member.tell(new Speculated(batch.term(), Speculated.NOWHERE, 0, List.of(), true));
      return;
    }
    int taken = entries.size() - fired;
    byte[] outcomes = machine.outcomes(batch.firstIndex());
    if (!entries.isEmpty() || !machine.isUnchecked()) {
      entries.add(0, Entry.outcomes(batch.term(), batch.timeMillis(), outcomes));
    }
    cost.add(now() - start);
    member.tell(
        new Speculated(batch.term(), batch.firstIndex(), taken, entries, machine.isUnchecked()));
  }

  /** Each firing is a command in the log, so it happens once, whoever leads. */
  private List<Entry> fireTimers(Speculate batch, long start) {
    List<Entry> fired = new ArrayList<>();
    long time = batch.timeMillis();
    int space = setup.settings().maxAppendBytes();
    while (machine.nextDeadline() <= time && space > 0 && now() - start <= BATCH_NANOS) {
      byte[] command = machine.fireTimer(batch.firstIndex() + 1 + fired.size(), time).command();
      Entry entry =
          new Entry(batch.term(), time, Entry.Kind.COMMAND, Call.NO_SESSION, 0, 0, command);
      fired.add(entry);
      space -= entry.bytes();
    }
    return fired;
  }

  private Entry speculate(long index, Entry entry) {
    sessionsAhead.advanceTime(entry.timeMillis());
    if (entry.kind() == Entry.Kind.OPEN_SESSION) {
      sessionsAhead.open(index, entry.timeMillis(), entry.command());
    }
    if (entry.kind() != Entry.Kind.COMMAND) {
      return entry;
    }
    if (entry.session() == Call.NO_SESSION) {
      return entry.withCommand(
          machine.speculate(index, entry.timeMillis(), entry.command()).command());
    }
    byte[][] command = {entry.command()};
    sessionsAhead.execute(
        entry,
        () -> {
          SpeculativeMachine.Execution execution =
              machine.speculate(index, entry.timeMillis(), entry.command());
          command[0] = execution.command();
          return execution.reply();
        });
    return entry.withCommand(command[0]);
  }

  void abandon(Consumer<Command> handler) {
    waiting.removeIf(Speculate.class::isInstance);
    if (!diverged) {
      machine.abandon();
      release(handler);
    }
  }

  /** To be called before each committed entry is applied. */
  void before(long index, Entry entry) {
    machine.acceptChanges(index <= replay.acceptsChangesUntil());
    if (entry.hasOutcomes()) {
      machine.expect(index, entry.command());
    }
  }

  void onApplied(long index, Consumer<Command> handler) {
    if (machine.takeSnapshotWish()) {
      member.tell(new RaftApplier.SnapshotWanted(index));
    }
    release(handler);
  }

  void onSnapshotDurable(long index) {
    machine.onSnapshot(index);
  }

  void beforeRestore(SnapshotMeta snapshot) {
    diverged = false;
    restoredIndex = snapshot.index();
    machine.acceptChanges(snapshot.index() <= replay.acceptsChangesUntil());
  }

  boolean hasDiverged() {
    return diverged;
  }

  /** Nothing is applied or answered from now on, until a snapshot replaces the state. */
  void diverge(long index, SpeculativeMachine.Diverged cause) {
    diverged = true;
    member.tell(new DivergenceFound(restoredIndex, index, cause));
    waiting.forEach(this::refuse);
    waiting.clear();
  }

  private long now() {
    return setup.clock().monotonicNanos();
  }
}
