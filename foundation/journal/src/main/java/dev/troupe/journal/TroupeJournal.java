package dev.troupe.journal;

import com.typesafe.config.Config;
import dev.troupe.journal.plugin.PersistenceInternals;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.store.EventStore;
import dev.troupe.journal.store.NeededSnapshots;
import java.nio.file.Files;
import java.util.Optional;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.annotation.InternalApi;

/**
 * The data folder of an ActorSystem, shared by the plugins {@code troupe.journal} and {@code
 * troupe.snapshot-store}.
 *
 * <p>Call {@link #get} once when a node starts: it opens the folder at once, so that a damaged or
 * locked folder ends the start with a message, and not the first actor's recovery with a timeout.
 * The folder is flushed and released when the ActorSystem terminates, before {@code whenTerminated}
 * completes.
 *
 * <p>If RocksDB holds up a write for five minutes, the journal reopens its files. If RocksDB does
 * not release them within 20 s, requests fail at once until it does.
 */
public final class TroupeJournal implements Extension {
  private final JournalSettings settings;
  private final Disk disk;
  private final EventStore store;
  private final NeededSnapshots neededSnapshots;

  private TroupeJournal(ExtendedActorSystem system) {
    PersistenceInternals.check();
    settings = JournalSettings.from(system.settings().config().getConfig("troupe.journal"));
    disk = system.settings().setup().get(DiskSetup.class).map(DiskSetup::disk).orElse(Disk.real());
    store = EventStore.open(settings, disk);
    neededSnapshots =
        new NeededSnapshots(store, new SnapshotFolder(disk, settings.snapshotsFolder()));
    system.registerOnTermination(store::close);
  }

  /**
   * The journal of an ActorSystem, typed or classic; the first call opens its folder.
   *
   * @throws DamagedJournalException if the folder holds damage that would lose acknowledged events
   * @throws JournalLockedException if somebody else has the folder open
   * @throws JournalUnavailableException if the disk fails
   * @throws JournalFullException if the disk has no room to open
   * @throws IllegalArgumentException if a setting is wrong; names its key
   */
  public static TroupeJournal get(ClassicActorSystemProvider system) {
    return Id.INSTANCE.get(system).journal();
  }

  /** As {@link #get}, but empty instead of making a new journal. */
  @InternalApi
  public static Optional<TroupeJournal> ifUsed(ClassicActorSystemProvider system) {
    Config config = system.classicSystem().settings().config().getConfig("troupe.journal");
    return Files.isDirectory(JournalSettings.from(config).tablesFolder())
        ? Optional.of(get(system))
        : Optional.empty();
  }

  /** Whether the folder was empty when this ActorSystem opened it. */
  @InternalApi
  public boolean isNew() {
    return store.isNew();
  }

  /** Whether an event of this id was ever stored; blocks. */
  @InternalApi
  public boolean hasEvents(String persistenceId) {
    return store.highest(persistenceId).join() > 0;
  }

  /** Blocks until no program before this cluster version can open the folder any more. */
  @InternalApi
  public void raiseFormat(int version) {
    store.raiseFormat(version);
  }

  /** How long the disk has taken so far. */
  public SyncTimes syncTimes() {
    return store.syncTimes();
  }

  /** What happened so far, and what waits. */
  public JournalMetrics metrics() {
    return store.metrics();
  }

  /** The settings in force. */
  public JournalSettings settings() {
    return settings;
  }

  /**
   * For tests: drops all that is not on disk yet and releases the folder, as a crash of the process
   * would, so that another ActorSystem can open it. All writes in flight fail. Terminate this
   * ActorSystem afterwards.
   */
  public void abandon() {
    store.abandon();
  }

  @InternalApi
  public EventStore store() {
    return store;
  }

  @InternalApi
  public NeededSnapshots neededSnapshots() {
    return neededSnapshots;
  }

  Disk disk() {
    return disk;
  }

  /** Opens outside Pekko's making of an extension, for which other callers wait only 20 s. */
  private static final class Opening implements Extension {
    private final ExtendedActorSystem system;
    private TroupeJournal journal;
    private RuntimeException failure;

    Opening(ExtendedActorSystem system) {
      this.system = system;
    }

    synchronized TroupeJournal journal() {
      if (journal == null && failure == null) {
        try {
          journal = new TroupeJournal(system);
        } catch (RuntimeException e) {
          failure = e;
        }
      }
      if (failure != null) {
        throw failure;
      }
      return journal;
    }
  }

  private static final class Id extends AbstractExtensionId<Opening> {
    private static final Id INSTANCE = new Id();

    @Override
    public Opening createExtension(ExtendedActorSystem system) {
      return new Opening(system);
    }
  }
}
