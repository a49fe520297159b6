package dev.troupe.raft.member;

import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.log.Durability.Write;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.setup.Parent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotsFailure;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's event-sourced child: journals its events, says what is on disk, and gives back the
 * state after a crash. The two live and die together: a failed write stops this actor, and with it
 * the member, which starts again from what is on disk.
 *
 * <p>It is a persistent actor of Pekko's classic interface, because the typed one deletes events by
 * their number alone (a log is cut by bytes), and stands still while a snapshot is saved.
 */
public abstract class RaftStorage extends AbstractPersistentActor {

  /** The state as it was before the start; sent once, before all else. */
  public record Recovered(RaftState state) implements MemberProtocol.Command {}

  /** The write under way is on disk. */
  public enum Persisted implements MemberProtocol.Command {
    INSTANCE
  }

  /**
   * Asks for a write.
   *
   * @param cuts the state right after each event among them that {@linkplain #cutsLog cuts the
   *     log}, unless it is too large to be saved in one piece
   */
  public record Persist(Write write, List<Optional<RaftState.Saved>> cuts) {}

  /** Puts this state in the place of all that is stored; the actor then stops. */
  public record Erase(RaftState.Saved rest) {}

  /** That state is on disk. */
  public enum Erased implements MemberProtocol.Command {
    INSTANCE
  }

  /**
   * A saved state of up to so many bytes of entries stands in the journal, right behind the event
   * that made it, and shares the sync of that write. A larger one is a snapshot of Pekko's, which
   * costs files and syncs of its own: with hundreds of small groups those would be most of the
   * node's work.
   */
  private static final long MOST_JOURNALLED_BYTES = 256 << 10;

  private static final Logger LOG = LoggerFactory.getLogger(RaftStorage.class);

  private final Parent member;
  private final String persistenceId;
  private RaftState recovering = new RaftState();
  private boolean hasBeginning;

  // Sequence numbers of the last state that was saved: as a snapshot of Pekko's, and as an event.
  private long snapshotAt;
  private long journalledAt;

  private RaftStorage(Parent member, String persistenceId) {
    this.member = member;
    this.persistenceId = persistenceId;
  }

  public static Props props(Parent member, String persistenceId, RaftSettings.Storage settings) {
    return Props.create(RaftStorage.class, () -> create(member, persistenceId, settings));
  }

  /** The plugins are asked for while the super class is constructed, so they are no fields. */
  private static RaftStorage create(
      Parent member, String persistenceId, RaftSettings.Storage settings) {
    return new RaftStorage(member, persistenceId) {
      @Override
      public String journalPluginId() {
        return settings.journalPlugin();
      }

      @Override
      public String snapshotPluginId() {
        return settings.snapshotPlugin();
      }
    };
  }

  @Override
  public String persistenceId() {
    return persistenceId;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder()
        .match(RaftEvent.class, this::recover)
        .match(RaftState.Saved.class, this::recover)
        .match(SnapshotOffer.class, this::recover)
        .match(RecoveryCompleted.class, done -> onRecovered())
        .build();
  }

  private void recover(SnapshotOffer offer) {
    recover((RaftState.Saved) offer.snapshot());
    snapshotAt = offer.metadata().sequenceNr();
  }

  private void recover(RaftState.Saved saved) {
    recovering = RaftState.restore(saved);
    hasBeginning = true;
  }

  /** Not every journal knows by itself that a snapshot stood for deleted events. */
  private void requireBeginning(long deleted) {
    if (!hasBeginning && deleted > 0) {
      throw new IllegalStateException(
          "the snapshot "
              + deleted
              + " of "
              + persistenceId
              + " is missing from the journal's folder snapshots; put it back from a copy");
    }
    hasBeginning = true;
  }

  private void recover(RaftEvent event) {
    requireBeginning(lastSequenceNr() - 1);
    recovering.apply(event);
    recovering.log().pack(recovering.log().lastIndex()); // it may be long
  }

  private void onRecovered() {
    try {
      requireBeginning(lastSequenceNr());
    } catch (IllegalStateException missing) { // thrown from here, it would restart without a pause
      LOG.error(missing.getMessage());
      getContext().stop(getSelf());
      return;
    }
    member.tell(new Recovered(recovering));
    recovering = null; // it is the member's from now on
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Persist.class, this::onPersist)
        .match(Erase.class, this::onErase)
        .match(SaveSnapshotSuccess.class, this::onSnapshotSaved)
        .match(SaveSnapshotFailure.class, failed -> warn("save a snapshot", failed.cause()))
        .match(DeleteMessagesSuccess.class, this::onMessagesDeleted)
        .match(DeleteSnapshotsSuccess.class, done -> {})
        .match(DeleteMessagesFailure.class, failed -> warn("delete events", failed.cause()))
        .match(DeleteSnapshotsFailure.class, failed -> warn("delete snapshots", failed.cause()))
        .build();
  }

  private void onPersist(Persist ask) {
    List<Object> records = new ArrayList<>(ask.write().events().size());
    Iterator<Optional<RaftState.Saved>> cuts = ask.cuts().iterator();
    ArrayDeque<Optional<RaftState.Saved>> large = new ArrayDeque<>(ask.cuts().size());
    for (RaftEvent event : ask.write().events()) {
      records.add(event);
      if (cutsLog(event)) {
        Optional<RaftState.Saved> state = cuts.next();
        Optional<RaftState.Saved> small = state.filter(RaftStorage::isSmall);
        small.ifPresent(records::add);
        large.add(small.isPresent() ? Optional.empty() : state);
      }
    }
    int[] left = {records.size()};
    persistAllAsync(
        records,
        written -> {
          if (written instanceof RaftState.Saved) {
            journalledAt = lastSequenceNr();
            deleteMessages(journalledAt - 1);
          } else if (cutsLog((RaftEvent) written)) {
            large.poll().ifPresent(this::saveSnapshot); // under this event's sequence number
          }
          if (--left[0] == 0) {
            member.tell(Persisted.INSTANCE);
          }
        });
  }

  private void onErase(Erase ask) {
    persistAsync(
        ask.rest(),
        written -> {
          member.tell(Erased.INSTANCE);
          long before = lastSequenceNr() - 1;
          deleteMessages(before);
          getContext().become(erasing(before));
        });
  }

  /** The events go first, as in {@link #onMessagesDeleted}. What a failure leaves does no harm. */
  private Receive erasing(long upTo) {
    SnapshotSelectionCriteria all = SnapshotSelectionCriteria.create(upTo, Long.MAX_VALUE);
    return receiveBuilder()
        .match(
            DeleteMessagesSuccess.class,
            done -> done.toSequenceNr() == upTo,
            done -> deleteSnapshots(all))
        .match(
            DeleteSnapshotsSuccess.class,
            done -> done.criteria().equals(all),
            done -> getContext().stop(getSelf()))
        .match(DeleteMessagesFailure.class, failed -> getContext().stop(getSelf()))
        .match(DeleteSnapshotsFailure.class, failed -> getContext().stop(getSelf()))
        .build();
  }

  private static boolean isSmall(RaftState.Saved state) {
    return state.entries().bytes() <= MOST_JOURNALLED_BYTES;
  }

  /**
   * The journal does not take an event at all: it is too large for it, or cannot be serialized.
   * Pekko would go on without it, and the member would wait for ever.
   */
  @Override
  public void onPersistRejected(Throwable cause, Object event, long sequenceNr) {
    super.onPersistRejected(cause, event, sequenceNr);
    getContext().stop(getSelf());
  }

  /** After such an event what was journalled before it need not be kept. */
  public static boolean cutsLog(RaftEvent event) {
    return event instanceof RaftEvent.LogCompacted || event instanceof RaftEvent.SnapshotInstalled;
  }

  private void onSnapshotSaved(SaveSnapshotSuccess saved) {
    long sequenceNr = saved.metadata().sequenceNr();
    snapshotAt = sequenceNr;
    deleteMessages(sequenceNr);
    deleteSnapshots(SnapshotSelectionCriteria.create(sequenceNr - 1, Long.MAX_VALUE));
  }

  /**
   * A snapshot of Pekko's may go when the journal begins with a later state, and not before: what
   * is left of the events behind it says nothing without it.
   */
  private void onMessagesDeleted(DeleteMessagesSuccess deleted) {
    boolean beginsWithState = deleted.toSequenceNr() == journalledAt - 1;
    if (beginsWithState && snapshotAt > 0 && snapshotAt < journalledAt) {
      snapshotAt = 0;
      deleteSnapshots(SnapshotSelectionCriteria.create(journalledAt - 1, Long.MAX_VALUE));
    }
  }

  /** Nothing is lost by it: the old events and snapshot are still there, and the next one tries. */
  private void warn(String what, Throwable cause) {
    LOG.warn("{} could not {}: {}", persistenceId, what, cause.toString());
  }
}
