package dev.troupe.gfs.master.log;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.MastersJournal;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.Option;

/**
 * The master's log and checkpoints in Pekko Persistence, for the actors beside the master. An
 * {@code EventSourcedBehavior} can neither follow a log nor save snapshots in the background, so
 * they send the plugins the messages that it would send. The answers come to the calling actor,
 * whose path lets the replicated journal refuse the writes of a deposed master.
 */
public final class OperationLog {
  /** The persistence id of the events, and of the snapshots that a replay begins at. */
  public static final String EVENTS = "gfs-master";

  /** That of each {@code Checkpoint}, which has the number of the last event in it. */
  public static final String CHECKPOINTS = "gfs-master-checkpoint";

  /** That of each {@code Checkpoint.Piece}, which is numbered by {@link #piece}. */
  static final String PIECES = "gfs-master-pieces";

  /** The plugins have time limits of their own; this is for one that did not start. */
  static final Duration SILENCE = Duration.ofMinutes(1);

  private static final int PIECE_BITS = 24;

  private final ActorRef self;
  private final ActorRef journal;
  private final ActorRef snapshots;

  public OperationLog(ActorContext<Object> context) {
    checkInternals();
    MastersJournal plugins = MastersJournal.of(context.getSystem());
    Persistence persistence = Persistence.get(context.getSystem());
    self = Adapter.toClassic(context.getSelf());
    journal = persistence.journalFor(plugins.journalPluginId(), ConfigFactory.empty());
    snapshots = persistence.snapshotStoreFor(plugins.snapshotPluginId(), ConfigFactory.empty());
  }

  /** A missing one would else end the JVM at some later checkpoint. */
  @SuppressWarnings("ReturnValueIgnored") // A lookup throws if it finds nothing.
  private static void checkInternals() {
    Class<?> criteria = SnapshotSelectionCriteria.class;
    try {
      Persistence.class.getMethod("journalFor", String.class, Config.class);
      Persistence.class.getMethod("snapshotStoreFor", String.class, Config.class);
      JournalProtocol.ReplayMessages.class.getConstructor(
          long.class, long.class, long.class, String.class, ActorRef.class);
      JournalProtocol.DeleteMessagesTo.class.getConstructor(
          String.class, long.class, ActorRef.class);
      JournalProtocol.ReplayedMessage.class.getMethod("persistent");
      JournalProtocol.RecoverySuccess.class.getMethod("highestSequenceNr");
      JournalProtocol.ReplayMessagesFailure.class.getMethod("cause");
      SnapshotProtocol.LoadSnapshot.class.getConstructor(String.class, criteria, long.class);
      SnapshotProtocol.SaveSnapshot.class.getConstructor(SnapshotMetadata.class, Object.class);
      SnapshotProtocol.DeleteSnapshots.class.getConstructor(String.class, criteria);
      SnapshotProtocol.LoadSnapshotResult.class.getMethod("snapshot");
      SnapshotProtocol.LoadSnapshotFailed.class.getMethod("cause");
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new IllegalStateException(
          "GFS' master cannot run on this version of Pekko; use that of troupe-bom: " + e, e);
    }
  }

  static long piece(long checkpoint, int index) {
    return (checkpoint << PIECE_BITS) + index;
  }

  /** Answers: a {@code ReplayedMessage} each, then {@code RecoverySuccess} or a failure. */
  void replay(long from) {
    journal.tell(
        new JournalProtocol.ReplayMessages(from, Long.MAX_VALUE, Long.MAX_VALUE, EVENTS, self),
        self);
  }

  /** Answer: {@code DeleteMessagesSuccess} or a failure. */
  void deleteEvents(long to) {
    journal.tell(new JournalProtocol.DeleteMessagesTo(EVENTS, to, self), self);
  }

  /** The last snapshot within the bounds. Answer: {@code LoadSnapshotResult} or a failure. */
  public void load(String id, long from, long to) {
    snapshots.tell(new SnapshotProtocol.LoadSnapshot(id, between(from, to), to), self);
  }

  /** Answer: {@code SaveSnapshotSuccess} or a failure. */
  void save(String id, long number, Object snapshot) {
    SnapshotMetadata metadata = new SnapshotMetadata(id, number, 0, Option.empty());
    snapshots.tell(new SnapshotProtocol.SaveSnapshot(metadata, snapshot), self);
  }

  /** Answer: {@code DeleteSnapshotsSuccess} or a failure. */
  void delete(String id, long from, long to) {
    snapshots.tell(new SnapshotProtocol.DeleteSnapshots(id, between(from, to)), self);
  }

  private static SnapshotSelectionCriteria between(long from, long to) {
    return SnapshotSelectionCriteria.create(to, Long.MAX_VALUE, from, 0);
  }
}
