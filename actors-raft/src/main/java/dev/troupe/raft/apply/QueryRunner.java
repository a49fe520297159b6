package dev.troupe.raft.apply;

import dev.troupe.net.Failures;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.apply.RaftApplier.Answered;
import dev.troupe.raft.apply.RaftApplier.SlowAnswered;
import dev.troupe.raft.protocol.ClientMessage;
import dev.troupe.raft.protocol.ReplySender;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.Logger;

/**
 * The part of {@link RaftApplier} that answers confirmed queries: at once, on another thread if
 * they are slow, or after later entries, such as the removal of what has expired. The member bounds
 * how many wait.
 */
final class QueryRunner {

  /** One query of a read. */
  record Asked(ClientMessage.Read read, int place, long timeMillis) {}

  private static final long HELD_LOOK_MILLIS = 250;

  private final ActorContext<RaftApplier.Command> context;
  private final RaftSetup setup;
  private final Logger log; // the context has it only for the actor's own thread
  private final Parent member;
  private final StateMachine machine;
  private final Prefetch prefetch;
  private final Executor blocking;
  private final Queue<Asked> slow = new ArrayDeque<>();
  private final Queue<Asked> awaitingEntries = new ArrayDeque<>();
  private boolean slowUnderWay;
  private long slowIndex; // of the state that the slow query under way has captured
  private boolean holdsLongOne;
  private long lookedAtHeld;
  private long appliedIndex;
  private long appliedTime;
  private long nextDeadline = Long.MAX_VALUE;

  QueryRunner(
      ActorContext<RaftApplier.Command> context,
      RaftSetup setup,
      Parent member,
      StateMachine machine,
      Prefetch prefetch,
      Executor blocking) {
    this.context = context;
    this.log = context.getLog();
    this.setup = setup;
    this.member = member;
    this.machine = machine;
    this.prefetch = prefetch;
    this.blocking = blocking;
  }

  void onRead(ClientMessage.Read read, long timeMillis) {
    ReplySender replies = replies(read, appliedIndex);
    long time = Math.max(timeMillis, appliedTime);
    if (Math.abs(time - lookedAtHeld) >= HELD_LOOK_MILLIS) {
      // In an idle group no entry ends a wait, but the client's next asking does.
      lookedAtHeld = time;
      answerWaiting();
    }
    int answered = 0;
    for (int place = 0; place < read.queries().size(); place++) {
      prefetch.queries(read.queries(), place);
      answered += answer(read, place, time, replies) ? 1 : 0;
    }
    replies.flush();
    member.tell(new Answered(answered));
    beginSlow();
  }

  /** The state has come so far. */
  void onApplied(long index, long timeMillis, long deadline) {
    appliedIndex = index;
    appliedTime = timeMillis;
    nextDeadline = deadline;
    answerWaiting();
  }

  /** True if a query that {@linkplain StateMachine#mayTakeLong may take long} waits for entries. */
  boolean holdsLongOne() {
    return holdsLongOne;
  }

  private void answerWaiting() {
    holdsLongOne = false;
    int answered = 0;
    for (int left = awaitingEntries.size(); left > 0; left--) {
      Asked next = awaitingEntries.remove();
      ReplySender replies = replies(next.read(), appliedIndex);
      answered += answer(next.read(), next.place(), next.timeMillis(), replies) ? 1 : 0;
      replies.flush();
    }
    if (answered > 0) {
      member.tell(new Answered(answered));
    }
    beginSlow();
  }

  /** False if the query has to wait. */
  private boolean answer(ClientMessage.Read read, int place, long time, ReplySender replies) {
    byte[] query = read.queries().get(place);
    try {
      boolean due = nextDeadline <= time && machine.awaitsExpiry(query, time);
      if (due || machine.isSlow(query)) {
        holdsLongOne |= due && machine.mayTakeLong(query);
        return waitIn(due ? awaitingEntries : slow, new Asked(read, place, time), replies);
      }
      long now = Math.max(time, appliedTime);
      byte[] answer = machine.query(query, now);
      if (machine.holdsBack(query, answer, Math.max(now, lookedAtHeld))) {
        return waitIn(awaitingEntries, new Asked(read, place, time), replies);
      }
      replies.add(read.batch(), place, answer);
    } catch (Throwable e) {
      replies.flush();
      failed(read, place, e);
    }
    return true;
  }

  private static boolean waitIn(Queue<Asked> queue, Asked query, ReplySender replies) {
    queue.add(query);
    replies.flush(); // answers that travel together have places without a gap
    return false;
  }

  private ReplySender replies(ClientMessage.Read read, long index) {
    int maxBytes = setup.settings().maxAppendBytes();
    return new ReplySender(
        setup.network(), read.client(), read.incarnation(), maxBytes, () -> index);
  }

  /** A query that is too much for the state machine harms whoever asks it, and nobody else. */
  private void failed(ClientMessage.Read read, int place, Throwable failure) {
    MachineFaults.requireOwn(failure);
    MachineFaults.requireWorkingDisk(setup, failure);
    log.error("a query of {} bytes failed", read.queries().get(place).length, failure);
    setup
        .network()
        .toClient(
            read.client(), new ClientMessage.QueryFailed(read.incarnation(), read.batch(), place));
  }

  private void beginSlow() {
    if (slow.isEmpty() || slowUnderWay) {
      return;
    }
    Asked next = slow.poll();
    slowUnderWay = true;
    slowIndex = appliedIndex;
    CompletableFuture<byte[]> answer;
    try {
      byte[] query = next.read().queries().get(next.place());
      answer =
          CompletableFuture.supplyAsync(
              machine.slowQuery(query, Math.max(next.timeMillis(), appliedTime)), blocking);
    } catch (Throwable e) {
      answer = CompletableFuture.failedFuture(e);
    }
    context.pipeToSelf(
        answer,
        (reply, failure) ->
            new SlowAnswered(
                next, Optional.ofNullable(reply), Optional.ofNullable(Failures.cause(failure))));
  }

  void onSlowAnswered(SlowAnswered answered) {
    slowUnderWay = false;
    ClientMessage.Read read = answered.query().read();
    int place = answered.query().place();
    if (answered.reply().isPresent()) {
      ReplySender replies = replies(read, slowIndex);
      replies.add(read.batch(), place, answered.reply().get());
      replies.flush();
    } else {
      failed(read, place, answered.failure().orElseGet(NullPointerException::new));
    }
    member.tell(new Answered(1));
    beginSlow();
  }
}
