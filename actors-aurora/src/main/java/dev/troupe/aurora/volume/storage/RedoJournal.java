package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.SegmentInput;
import dev.troupe.aurora.volume.VolumeSettings;
import dev.troupe.kryo.KryoMessage;
import java.util.List;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A segment's event-sourced child: its epoch and its redo. It hands each event to the segment once
 * that is durable, and again after a crash. Any failure stops it.
 *
 * <p>It uses Pekko's classic interface, because the typed one deletes events only behind a snapshot
 * of its own, and here the merged pages are the snapshot.
 */
public abstract class RedoJournal extends AbstractPersistentActor {
  private static final Logger LOG = LoggerFactory.getLogger(RedoJournal.class);

  sealed interface Event extends KryoMessage {}

  public record EpochEntered(Epoch epoch) implements Event {}

  public record Appended(Point durable, List<RedoRecord> records) implements Event {}

  /** The events up to this one are no longer needed. */
  record Delete(long event) {}

  /** Deletes all events, and tells the segment. */
  enum Erase {
    INSTANCE
  }

  /** An event that is on the disk. */
  record Stored(long number, Event event) implements SegmentInput {}

  record Replayed(long lastEvent) implements SegmentInput {}

  private final ActorRef<SegmentInput> segment;
  private boolean erasing;

  private RedoJournal(ActorRef<SegmentInput> segment) {
    this.segment = segment;
  }

  /** Pekko asks for the names while the super class is constructed, so they are no fields. */
  static Props props(String id, String plugin, ActorRef<SegmentInput> segment) {
    return Props.create(
            RedoJournal.class,
            () ->
                new RedoJournal(segment) {
                  @Override
                  public String persistenceId() {
                    return id;
                  }

                  @Override
                  public String journalPluginId() {
                    return plugin;
                  }
                })
        .withDispatcher(VolumeSettings.DISPATCHER);
  }

  @Override
  public String snapshotPluginId() {
    return "pekko.persistence.no-snapshot-store";
  }

  @Override
  public Recovery recovery() {
    return Recovery.create(SnapshotSelectionCriteria.none());
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(Event.class, event -> segment.tell(new Stored(lastSequenceNr(), event)))
        .match(RecoveryCompleted.class, done -> segment.tell(new Replayed(lastSequenceNr())))
        .build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            Event.class,
            event -> persistAsync(event, done -> segment.tell(new Stored(lastSequenceNr(), done))))
        .match(Delete.class, delete -> deleteMessages(delete.event()))
        .matchEquals(Erase.INSTANCE, erase -> deferAsync(erase, last -> erase()))
        .match(DeleteMessagesSuccess.class, this::onDeleted)
        .match(DeleteMessagesFailure.class, this::onNotDeleted)
        .build();
  }

  private void erase() {
    erasing = true;
    deleteMessages(Long.MAX_VALUE);
  }

  private void onDeleted(DeleteMessagesSuccess deleted) {
    if (erasing && deleted.toSequenceNr() == Long.MAX_VALUE) {
      segment.tell(Segment.Signal.ERASED);
    }
  }

  private void onNotDeleted(DeleteMessagesFailure failed) {
    LOG.warn("Aurora keeps old redo for now: {}", failed.cause().toString());
    if (erasing) {
      getContext().stop(getSelf());
    }
  }

  /** Pekko would go on without the event. */
  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    super.onPersistRejected(cause, event, sequenceNr);
    getContext().stop(getSelf());
  }
}
