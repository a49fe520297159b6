package dev.troupe.journal.store;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalFullException;
import dev.troupe.journal.JournalSettings;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.disk.NoRoom;
import dev.troupe.journal.disk.OpenFolder;
import dev.troupe.journal.migration.Migration;
import dev.troupe.journal.rocks.Tables;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.wal.Recent;
import dev.troupe.journal.wal.Recovery;
import dev.troupe.journal.wal.WriteAhead;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * One opening of the files: tables, write-ahead log and their housekeeper. After a failure it is
 * closed and another one is opened; the lock on the folder stays.
 */
final class Engine {
  private final Path folder;
  private final Tables tables;
  private final Recent recent;
  private final Events events;
  private final WriteAhead log;
  private final Housekeeper housekeeper;

  private Engine(
      Path folder,
      Tables tables,
      Recent recent,
      Events events,
      WriteAhead log,
      Housekeeper housekeeper) {
    this.folder = folder;
    this.tables = tables;
    this.recent = recent;
    this.events = events;
    this.log = log;
    this.housekeeper = housekeeper;
  }

  /**
   * Opens the files and reads the write-ahead log back.
   *
   * @param first whether the folder may be a new one
   * @param onFailure told of a failure beside the writer, on a thread of the housekeeper's
   * @throws DamagedJournalException if acknowledged bytes are damaged or missing
   */
  static Engine open(
      JournalSettings settings, Disk disk, boolean first, Consumer<Exception> onFailure)
      throws IOException {
    Inspection inspection = new Inspection(settings, disk);
    boolean create = first && inspection.isEmpty();
    if (!create) {
      inspection.run();
    }
    NoRoom.tidy(disk, settings.dir());
    Path folder = settings.writeAheadFolder();
    disk.createFolders(folder);
    disk.createFolders(settings.tablesFolder());
    for (Path own : List.of(folder, settings.tablesFolder(), settings.snapshotsFolder())) {
      OpenFolder.close(own);
    }
    Tables tables =
        Tables.open(
            settings.tablesFolder(),
            settings.writeBufferBytes(),
            disk.usableBytes(settings.tablesFolder()),
            Tables.Limits.DEFAULT,
            create);
    Recent recent = new Recent(tables::highest);
    Housekeeper housekeeper = new Housekeeper(disk, folder, tables, recent, settings, onFailure);
    WriteAhead log = null;
    try {
      Recovery.Found found = Recovery.run(disk, folder, tables);
      long epoch = ThreadLocalRandom.current().nextLong();
      log =
          new WriteAhead(
              disk,
              folder,
              epoch,
              housekeeper,
              found.segment() + 1,
              found.nextFrame(),
              found.lastFrame());
      for (Path old : found.files()) {
        disk.delete(old);
        disk.syncFolder(folder); // one by one: a later file must not go before an earlier one
      }
      Migration.run(tables, new SnapshotFolder(disk, settings.snapshotsFolder()));
      JournalLog.opened(settings.dir(), found.framesRead(), found.nextFrame());
      Events events = new Events(tables, recent, disk);
      return new Engine(settings.dir(), tables, recent, events, log, housekeeper);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      closeTables(settings.dir(), tables);
      housekeeper.close();
      if (log != null) {
        log.close();
      }
      throw e;
    }
  }

  private static void closeTables(Path folder, Tables tables) {
    if (!tables.close()) {
      JournalLog.tablesHang(folder);
    }
  }

  /** What can be read. */
  Events events() {
    return events;
  }

  /**
   * Returns after the operations are durable and can be read.
   *
   * @param urgent whether the disk is full, so that space is to be given back at once
   * @throws JournalFullException with nothing written; the engine goes on
   * @throws IOException or another exception: the outcome is unknown, and the engine is to be
   *     closed
   */
  void commit(List<Operation> operations, boolean urgent) throws IOException {
    log.append(operations);
    recent.add(log.last(), operations);
    if (operations.stream().anyMatch(Operation.Delete.class::isInstance)) {
      deleteEarly(operations);
    }
    housekeeper.reclaimIfWorthwhile(urgent);
  }

  /** For any thread. */
  synchronized void raiseFormat(long format) {
    tables.raiseFormat(format);
  }

  /** Gives the space of deleted events back, however little it is. */
  void reclaim() throws IOException {
    housekeeper.reclaimIfWorthwhile(true);
  }

  private void deleteEarly(List<Operation> operations) {
    try {
      tables.deleteEarly(operations);
    } catch (JournalFullException e) {
      throw new JournalUnavailableException("the tables are full, the delete is in the log", e);
    }
  }

  /**
   * Closes all files, or gives up waiting for that; see {@link #isClosed}.
   *
   * @param flush whether to write out the tables, so that the next opening has nothing to read
   *     back; without it this is what a crash leaves
   */
  void close(boolean flush) {
    try {
      if (flush) {
        housekeeper.settleAll(log.file());
      }
    } catch (IOException | JournalException e) {
      JournalLog.closeFailed(folder, e); // the write-ahead files have all of it
    }
    closeTables(folder, tables);
    housekeeper.close();
    try {
      log.close();
    } catch (IOException e) {
      JournalLog.closeFailed(folder, e);
    }
  }

  /** Whether nothing of this opening touches the files any more: they can be opened again. */
  boolean isClosed() {
    return tables.isClosed() && housekeeper.isClosed();
  }
}
