package dev.troupe.journal.migration;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.rocks.Tables;
import dev.troupe.journal.snapshot.SnapshotFolder;
import dev.troupe.journal.stream.EventBytes;
import dev.troupe.journal.stream.Operation;
import dev.troupe.journal.stream.Streams;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Brings tables to {@link Tables#OLDEST_FORMAT}, which the releases before 0.6 refuse. Events stay
 * as they are. The format's number is written last, and a second try writes the same entries.
 *
 * <p>New tables pass here too. That gives them a table file before the first write is acknowledged,
 * by which the next opening notices a lost write-ahead file.
 */
public final class Migration {
  /** The first format with the index of persistence ids and the needed snapshots. */
  private static final long WITH_INDEXES = 2;

  private static final int BATCH = 1_000;

  private Migration() {}

  /** The tables must hold all that the write-ahead files do. */
  public static void run(Tables tables, SnapshotFolder snapshots) throws IOException {
    if (tables.format() < WITH_INDEXES) {
      addIndexes(tables, snapshots);
    }
    tables.raiseFormat(Tables.OLDEST_FORMAT);
  }

  private static void addIndexes(Tables tables, SnapshotFolder snapshots) throws IOException {
    long count = 0;
    List<byte[]> ids = tables.persistenceIds(new byte[0], BATCH);
    while (!ids.isEmpty()) {
      List<Operation> operations = new ArrayList<>();
      for (byte[] id : ids) {
        operations.add(new Operation.Write(Streams.ids(), ++count, List.of(EventBytes.of(id))));
        if (tables.deleted(id) > 0) {
          noteDeleted(tables, snapshots, id, operations);
        }
      }
      tables.apply(operations, tables.applied());
      byte[] last = ids.get(ids.size() - 1);
      ids = tables.persistenceIds(Arrays.copyOf(last, last.length + 1), BATCH);
    }
  }

  private static void noteDeleted(
      Tables tables, SnapshotFolder snapshots, byte[] id, List<Operation> into) throws IOException {
    // Of two deletes in one frame, format 1 may have noted the lower one.
    if (hasNoEvents(tables, id)) {
      into.add(new Operation.Delete(id, Long.MAX_VALUE));
    }
    String persistenceId = new String(id, StandardCharsets.UTF_8);
    List<SnapshotFolder.Entry> saved = snapshots.list(persistenceId);
    if (!saved.isEmpty()) {
      into.add(
          new Operation.Write(Streams.neededSnapshot(persistenceId), 1, saved.get(0).asNeeded()));
    }
  }

  private static boolean hasNoEvents(Tables tables, byte[] id) {
    try {
      return tables.read(id, 1, Long.MAX_VALUE, 1, 1).isEmpty();
    } catch (DamagedJournalException ofOneActor) {
      return false; // its own recovery says so, and the others go on
    }
  }
}
