package dev.troupe.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Brings tables to format 2, which has the index of persistence ids and the needed snapshots.
 * Events stay as they are. The format's number is written last, and a second try writes the same
 * entries.
 *
 * <p>New tables pass here too. That gives them a table file before the first write is acknowledged,
 * by which {@link Inspection} notices a lost write-ahead file.
 */
final class Migration {
  static final long FORMAT = 2;

  /** Format 2 with a {@link SliceIndex}. */
  static final long WITH_SLICES = 3;

  /** From 6 on the format is the cluster version that a program needs; the tables are as in 3. */
  static final long NEWEST = 6;

  private static final int BATCH = 1_000;

  private Migration() {}

  /** The tables must hold all that the write-ahead files do. */
  static void run(Tables tables, SnapshotFolder snapshots) throws IOException {
    if (tables.format() >= FORMAT) {
      return;
    }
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
    tables.setFormat(FORMAT);
    tables.flush();
  }

  /** Shuts out the programs that do not know this format. */
  static void raise(Tables tables, long format) {
    if (tables.format() < format) {
      tables.setFormat(format);
      tables.flush();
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
          new Operation.Write(
              Streams.neededSnapshot(persistenceId), 1, NeededSnapshots.entry(saved.get(0))));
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
