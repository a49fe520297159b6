package dev.troupe.gfs.master.log;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotFailed;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;

/**
 * Writes checkpoints while the master goes on (§2.6.3), one piece at a time, and then deletes what
 * they replace. It is sent a {@link LogPosition} for each snapshot of the master, and passes over
 * those that come while it works. A failure leaves the last checkpoint and the log behind it whole.
 */
public final class CheckpointWriter {

  /** One event of the log for so many files and chunks, so that their cost does not grow. */
  private static final int ROWS_AN_EVENT = 32;

  /** A busy master has many answers, which would else be written again every few seconds. */
  private static final int ROWS_AN_ANSWER = 16;

  /** For so many ticks the standbys may still read the events that a checkpoint replaces. */
  private static final int TICKS_FOR_STANDBYS = 2 * Standby.IDLE_TICKS;

  /** At most: the disks that take the pieces also sync the clients' changes. */
  private static final long BYTES_A_MILLI = 8 << 10;

  private enum Waited {
    INSTANCE
  }

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final OperationLog log;
  private final int pieceBytes;
  private final Duration pause;
  private final Duration forStandbys;

  private CheckpointWriter(
      ActorContext<Object> context, TimerScheduler<Object> timers, GfsSettings settings) {
    this.context = context;
    this.timers = timers;
    this.log = new OperationLog(context);
    this.pieceBytes = settings.names().checkpointPiece();
    this.pause = Duration.ofMillis(1 + pieceBytes / BYTES_A_MILLI);
    this.forStandbys = settings.master().tick().multipliedBy(TICKS_FOR_STANDBYS);
  }

  public static Behavior<Object> create(GfsSettings settings) {
    Behavior<Object> writer =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> new CheckpointWriter(context, timers, settings).idle()));
    return Behaviors.supervise(writer).onFailure(SupervisorStrategy.restart());
  }

  private Behavior<Object> idle() {
    return Behaviors.receive(Object.class).onMessage(LogPosition.class, this::onMarked).build();
  }

  /** The last checkpoint is looked up each time, since a save that has failed may have landed. */
  private Behavior<Object> onMarked(LogPosition at) {

    if (at.state().snapshot() != null) {
      return Behaviors.same();
    }
    log.load(OperationLog.CHECKPOINTS, 0, Long.MAX_VALUE);
    return busy()
        .onMessage(
            LoadSnapshotResult.class,
            found ->
                begin(
                    at,
                    found.snapshot().isEmpty()
                        ? 0
                        : found.snapshot().get().metadata().sequenceNr()))
        .build();
  }

  private Behavior<Object> begin(LogPosition at, long last) {
    long rows = (long) at.state().names().size() + at.state().chunks().size();
    rows += (long) ROWS_AN_ANSWER * Math.max(0, at.state().answers().size() - GivenAnswers.MIN);
    // The first one is not put off: until it is there, each start reads a whole one or none.
    if (last > 0 && at.sequence() - last <= rows / ROWS_AN_EVENT) {
      return idle();
    }
    return deleting(
        OperationLog.PIECES,
        OperationLog.piece(last + 1, 0),
        Long.MAX_VALUE,
        () -> writing(at, Checkpoint.pieces(at.state(), pieceBytes), 0));
  }

  private Behavior<Object> writing(LogPosition at, Iterator<Checkpoint.Piece> pieces, int index) {
    long sequence = at.sequence();
    if (pieces.hasNext()) {
      log.save(OperationLog.PIECES, OperationLog.piece(sequence, index), pieces.next());
      return then(
          SaveSnapshotSuccess.class, () -> waiting(pause, () -> writing(at, pieces, index + 1)));
    }
    log.save(OperationLog.CHECKPOINTS, sequence, Checkpoint.of(at.state(), index));
    return then(SaveSnapshotSuccess.class, () -> waitingForStandbys(sequence));
  }

  private Behavior<Object> waitingForStandbys(long sequence) {
    return waiting(forStandbys, () -> deletingCheckpoints(sequence));
  }

  private Behavior<Object> waiting(Duration time, Supplier<Behavior<Object>> next) {
    timers.startSingleTimer(Waited.INSTANCE, time);
    return then(Waited.class, next);
  }

  private Behavior<Object> deletingCheckpoints(long sequence) {
    long firstPiece = OperationLog.piece(sequence, 0);
    return deleting(
        OperationLog.CHECKPOINTS,
        0,
        sequence - 1,
        () -> deleting(OperationLog.PIECES, 0, firstPiece - 1, () -> deletingEvents(sequence)));
  }

  private Behavior<Object> deletingEvents(long sequence) {
    log.deleteEvents(sequence);
    return then(
        DeleteMessagesSuccess.class,
        () -> deleting(OperationLog.EVENTS, 0, sequence - 1, this::idle));
  }

  private Behavior<Object> deleting(
      String id, long from, long to, Supplier<Behavior<Object>> next) {
    log.delete(id, from, to);
    return then(DeleteSnapshotsSuccess.class, next);
  }

  private Behavior<Object> then(Class<?> answer, Supplier<Behavior<Object>> next) {
    return busy().onMessage(answer, done -> next.get()).build();
  }

  private BehaviorBuilder<Object> busy() {
    return Behaviors.receive(Object.class)
        .onMessage(LogPosition.class, passed -> Behaviors.same())
        .onMessage(LoadSnapshotFailed.class, failure -> failed(failure.cause()))
        .onMessage(SaveSnapshotFailure.class, failure -> failed(failure.cause()))
        .onMessage(DeleteSnapshotsFailure.class, failure -> failed(failure.cause()))
        .onMessage(DeleteMessagesFailure.class, failure -> failed(failure.cause()));
  }

  private Behavior<Object> failed(Throwable cause) {
    context
        .getLog()
        .warn("The checkpoint of GFS is not finished, so its log grows until the next", cause);
    return idle();
  }
}
