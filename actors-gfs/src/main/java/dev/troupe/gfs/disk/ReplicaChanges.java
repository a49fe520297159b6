package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.disk.JournalEntry.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the files of a replica. Bytes come first, are made durable in their file or in the {@link
 * Journal}, and only then does the log tell of them. So after a crash all that the log tells must
 * be there; a replica with data behind that is {@link StoredReplica#isTorn torn}.
 */
final class ReplicaChanges {
  /** From this length on a log is written anew when most of it is out of date. */
  private static final int LONG_LOG = 256 << 10;

  /** Smaller appends stay in the page cache: they cost little there, and are often read soon. */
  private static final int LARGE = 512 << 10;

  private static final Logger LOGGER = LoggerFactory.getLogger(ReplicaChanges.class);

  private final ReplicaFiles replica;
  private final ChunkFiles files;
  private final Journal journal;

  /** Whether appends are durable at once. */
  private final boolean sync;

  ReplicaChanges(ReplicaFiles replica) {
    this.replica = replica;
    this.files = replica.store.files;
    this.journal = replica.store.journal;
    this.sync = replica.store.sync && !replica.copy;
  }

  /** Makes the files; durably, unless they are a copy's. */
  void create(long version) throws IOException {
    files.create(replica.data());
    files.create(replica.log());
    replica.version = version;
    ReplicaLog begun = ReplicaLog.begin(replica.handle, version);
    if (replica.copy) {
      write(begun);
    } else if (journal.hasSpace()) {
      replica.unnamed = true;
      commit(Kind.GROWN, begun, List.of());
    } else {
      writeDurably(begun);
      files.syncFolder(); // the new replica's names
    }
  }

  void append(List<Piece> pieces, boolean cached) throws IOException {
    dropTornTail();
    Extent before = replica.extent();
    Extent grown = before;
    for (Piece piece : pieces) {
      grown = grown.with(piece);
    }
    ReplicaLog records = ReplicaLog.grown(replica.check, before, grown);
    boolean journaled = sync && journal.hasSpace();
    if (sync && !journaled) {
      release(); // A replay would cut off what this append syncs.
    }
    replica.unsettled = true;
    writeData(pieces, cached);
    if (!sync) {
      write(records);
    } else if (journaled && journal.isSmall(grown.length() - before.length())) {
      commit(Kind.GROWN, records, pieces);
    } else {
      syncAppend(records, journaled);
    }
    replica.show(grown);
    replica.grownInVersion = true;
    replica.unsettled = false;
    if (replica.logLength > LONG_LOG && replica.logLength > 4 * ReplicaLog.shortest(grown)) {
      shorten(grown);
    }
  }

  private void syncAppend(ReplicaLog records, boolean journaled) throws IOException {
    sync(replica.data()); // before the log tells of them
    if (!journaled) {
      writeDurably(records);
      return;
    }
    if (replica.unnamed) {
      files.syncFolder(); // The journal cannot give these data back.
      replica.unnamed = false;
    }
    commit(Kind.DATA_SYNCED, records, List.of());
  }

  private void writeData(List<Piece> pieces, boolean cached) throws IOException {
    long at = replica.length;
    int bytes = pieces.stream().mapToInt(Piece::count).sum();
    if (pieces.size() > 1 && bytes <= GfsLimits.PIECE) {
      // Many small records: copying them together is cheaper than writing each.
      ByteBuffer all = ByteBuffer.allocate(bytes);
      pieces.forEach(piece -> all.put(piece.bytes(), 0, piece.count()));
      files.append(replica.data(), at, all.array(), bytes);
      return;
    }
    boolean direct = sync && replica.store.direct && !cached && bytes > LARGE;
    for (Piece piece : pieces) {
      if (direct) {
        files.appendDirectly(replica.data(), at, piece.bytes(), piece.count());
      } else {
        files.append(replica.data(), at, piece.bytes(), piece.count());
      }
      at += piece.count();
    }
  }

  /** Many small appends leave many records of each block, of which only the last one counts. */
  private void shorten(Extent extent) {
    ReplicaLog anew = ReplicaLog.anew(replica.handle, replica.version, extent);
    String next = FileNames.NEW + replica.log();
    byte[] bytes = anew.bytes();
    try {
      release(); // Its entries fit the long log.
      files.create(next);
      files.append(next, 0, bytes, bytes.length);
      files.sync(next);
      files.rename(next, replica.log());
      replica.logLength = bytes.length;
      replica.check = anew.check();
      replica.renamed = true;
      settle();
    } catch (IOException failed) {
      // Both logs tell the same. The next change syncs the folder, or another one tries again.
      LOGGER.debug("{} stays long", replica.log(), failed);
    }
  }

  void takeVersion(long version) throws IOException {
    prepareLog();
    writeDurably(ReplicaLog.after(replica.check, 1).version(version));
    replica.version = version;
    replica.grownInVersion = false;
    replica.unsettled = false;
  }

  void cut(long length) throws IOException {
    dropTornTail();
    if (length == replica.length) {
      return;
    }
    int filled = (int) (length % GfsLimits.BLOCK);
    int sum = Checksums.of(replica.read(length - filled, filled).bytes(), 0, filled);
    Extent shorter = replica.extent().cut(length, sum);
    prepareLog();
    writeDurably(ReplicaLog.after(replica.check, 1).cut(length, sum));
    replica.show(shorter);
    files.truncate(replica.data(), length);
    sync(replica.data()); // Else the old bytes could come back behind those of a replay.
    replica.unsettled = false;
  }

  /** The log is about to be synced, and must not tell of bytes that are not. */
  private void prepareLog() throws IOException {
    release(); // A replay would cut off the record, or undo a cut.
    replica.unsettled = true;
    if (!sync) {
      sync(replica.data()); // No append has synced them.
    }
  }

  /** Cuts off what a failed write, or a crash, has left behind the ends, and syncs the rest. */
  void settle() throws IOException {
    if (replica.renamed) {
      files.syncFolder(); // the short log's name
      replica.renamed = false;
    }
    if (replica.unsettled) {
      release(); // The entry of the failed write may be durable.
      files.truncate(replica.log(), replica.logLength);
      sync(replica.log()); // before the data go of which it may tell
      if (!replica.torn) {
        files.truncate(replica.data(), replica.length);
      }
      sync(replica.data()); // Later entries of the journal build on this end.
      replica.unsettled = false;
    }
  }

  private void dropTornTail() throws IOException {
    if (replica.torn) {
      files.truncate(replica.data(), replica.length);
      sync(replica.data()); // Else the replica could be torn again.
      replica.store.tornMarks.remove(replica.handle);
      replica.torn = false;
    }
  }

  private void sync(String file) throws IOException {
    journal.syncs.sync(replica.handle, file);
  }

  private void release() throws IOException {
    if (!replica.copy) {
      journal.release(replica.handle);
      replica.unnamed = false;
    }
  }

  private void commit(Kind kind, ReplicaLog records, List<Piece> data) throws IOException {
    long handle = replica.handle;
    journal.commit(
        handle,
        JournalEntry.bytes(kind, handle, replica.logLength, records.bytes(), replica.length, data),
        () -> write(records));
  }

  private void write(ReplicaLog records) throws IOException {
    files.append(replica.log(), replica.logLength, records.bytes(), records.bytes().length);
    written(records);
  }

  private void writeDurably(ReplicaLog records) throws IOException {
    files.append(replica.log(), replica.logLength, records.bytes(), records.bytes().length);
    sync(replica.log()); // the change's records
    written(records);
  }

  private void written(ReplicaLog records) {
    replica.logLength += records.bytes().length;
    replica.check = records.check();
  }
}
