package dev.troupe.gfs.master.log;

import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.migration.WholeCheckpoint;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.BehaviorBuilder;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.JournalProtocol.RecoverySuccess;
import org.apache.pekko.persistence.JournalProtocol.ReplayMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol.ReplayedMessage;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotFailed;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;

/**
 * Reads the operation log to its end once, from a position or from the last checkpoint (§2.6.3),
 * and tells the {@link Standby} how that went.
 */
final class LogReader {

  private enum Silence {
    INSTANCE
  }

  private final ActorRef<Standby.Command> standby;
  private final OperationLog log;

  /** Null until a checkpoint is loaded. */
  private LogPosition position;

  private boolean overtaken;

  private LogReader(ActorContext<Object> context, ActorRef<Standby.Command> standby) {
    this.standby = standby;
    this.log = new OperationLog(context);
    context.setReceiveTimeout(OperationLog.SILENCE, Silence.INSTANCE);
  }

  static Behavior<Object> from(LogPosition position, ActorRef<Standby.Command> standby) {
    return Behaviors.setup(context -> new LogReader(context, standby).replaying(position));
  }

  /**
   * @param first the state before the first event
   */
  static Behavior<Object> fromCheckpoint(Metadata first, ActorRef<Standby.Command> standby) {
    return Behaviors.setup(context -> new LogReader(context, standby).loadingHead(first));
  }

  private Behavior<Object> loadingHead(Metadata first) {
    return loading(
        OperationLog.CHECKPOINTS,
        0,
        Long.MAX_VALUE,
        head ->
            head == null
                ? loadingWhole(first, Long.MAX_VALUE)
                : loadingPieces((Checkpoint) head.snapshot(), sequence(head), new ArrayList<>()));
  }

  private Behavior<Object> loadingPieces(Checkpoint head, long at, List<Checkpoint.Piece> pieces) {
    if (pieces.size() == head.pieces()) {
      return replaying(new LogPosition(head.state(pieces), at));
    }
    long number = OperationLog.piece(at, pieces.size());
    return loading(
        OperationLog.PIECES,
        number,
        number,
        piece -> {
          if (piece == null) {
            String text = "snapshot %s of %s is missing".formatted(number, OperationLog.PIECES);
            return failed(new IllegalStateException(text));
          }
          pieces.add((Checkpoint.Piece) piece.snapshot());
          return loadingPieces(head, at, pieces);
        });
  }

  /**
   * Until the first checkpoint in pieces is complete, marks may stand before the last whole one.
   */
  private Behavior<Object> loadingWhole(Metadata first, long atMost) {
    return loading(
        OperationLog.EVENTS,
        0,
        atMost,
        found -> {
          if (found == null) {
            return replaying(new LogPosition(first, 0));
          }
          return found.snapshot() instanceof WholeCheckpoint whole
              ? replaying(new LogPosition(whole.state(), sequence(found)))
              : loadingWhole(first, sequence(found) - 1);
        });
  }

  /**
   * @param next is given null if there is no such snapshot
   */
  private Behavior<Object> loading(
      String id, long from, long to, Function<SelectedSnapshot, Behavior<Object>> next) {
    log.load(id, from, to);
    return receive()
        .onMessage(
            LoadSnapshotResult.class,
            result -> next.apply(result.snapshot().isEmpty() ? null : result.snapshot().get()))
        .onMessage(LoadSnapshotFailed.class, result -> failed(result.cause()))
        .build();
  }

  private static long sequence(SelectedSnapshot snapshot) {
    return snapshot.metadata().sequenceNr();
  }

  private Behavior<Object> replaying(LogPosition from) {
    position = from;
    log.replay(from.sequence() + 1);
    return receive()
        .onMessage(ReplayedMessage.class, this::onEvent)
        .onMessage(RecoverySuccess.class, this::onEnd)
        .onMessage(ReplayMessagesFailure.class, result -> onFailure(result.cause()))
        .build();
  }

  /**
   * The replicated journal refuses to replay deleted events. That is taken for the cause if the
   * replay fails again although the plugins answer, and they have a later snapshot.
   */
  private Behavior<Object> onFailure(Throwable cause) {
    if (overtaken) {
      standby.tell(new Standby.Failed(null, cause));
      return Behaviors.stopped();
    }
    return loading(
        OperationLog.EVENTS,
        position.sequence() + 1,
        Long.MAX_VALUE,
        later -> {
          overtaken = later != null;
          return overtaken ? replaying(position) : failed(cause);
        });
  }

  private Behavior<Object> onEvent(ReplayedMessage replayed) {
    long sequence = replayed.persistent().sequenceNr();
    if (sequence != position.sequence() + 1) {
      return missed(sequence - 1);
    }
    position = position.after((GfsEvent.Batch) replayed.persistent().payload(), sequence);
    return Behaviors.same();
  }

  private Behavior<Object> onEnd(RecoverySuccess end) {
    if (end.highestSequenceNr() > position.sequence()) {
      return missed(end.highestSequenceNr());
    }
    standby.tell(new Standby.Read(position));
    return Behaviors.stopped();
  }

  private Behavior<Object> missed(long to) {
    String text = "the events %s to %s of %s are deleted, and need their checkpoint";
    standby.tell(
        new Standby.Failed(
            null,
            new IllegalStateException(
                text.formatted(position.sequence() + 1, to, OperationLog.EVENTS))));
    return Behaviors.stopped();
  }

  private Behavior<Object> failed(Throwable cause) {
    standby.tell(new Standby.Failed(position, cause));
    return Behaviors.stopped();
  }

  private BehaviorBuilder<Object> receive() {
    return Behaviors.receive(Object.class)
        .onMessageEquals(
            Silence.INSTANCE,
            () -> failed(new IllegalStateException("the journal does not answer")));
  }
}
