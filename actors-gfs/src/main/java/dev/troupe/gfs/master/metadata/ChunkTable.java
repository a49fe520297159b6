package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.master.metadata.table.NumberedTable;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of chunks in {@link Tables}. A chunk lives while a file has it. The row names that file,
 * or counts the files that share the chunk after a snapshot (§3.4).
 */
public final class ChunkTable {

  /**
   * Checkpoints hold these bytes.
   *
   * @param chunk its file and index mean nothing while it has several references
   */
  private record Row(ChunkEntry chunk, int references, List<String> holders) {}

  /** A file with a path needs its chunks more than a draft, a hidden file and a deleted one. */
  private static final int LIVE = 3;

  private ChunkTable() {}

  static NumberedTable<ChunkEntry> all(Namespace names) {
    return new NumberedTable<>(
        names.tables().of(Table.CHUNKS),
        row -> {
          Unpacker in = new Unpacker(row.value());
          int references = in.count();
          ChunkEntry chunk = unpack(row.number(), in);
          return references == 1 ? chunk : ofNeediest(names, chunk);
        });
  }

  /** The master cares for a shared chunk as for that of the file that asks most of it. */
  private static ChunkEntry ofNeediest(Namespace names, ChunkEntry chunk) {
    ChunkEntry neediest = null;
    int max = -1;
    for (ChunkEntry sharer : sharers(names.tables(), chunk)) {
      FileEntry file = names.file(sharer.fileId());
      if (need(LIVE, file) <= max) {
        continue; // Its life would take a walk through the folders above it.
      }
      int liveness = file.isDeleted() ? 0 : file.isHidden() ? 1 : file.isDraft() ? 2 : LIVE;
      int need = need(liveness, file);
      if (need > max) {
        neediest = sharer;
        max = need;
      }
    }
    return neediest;
  }

  private static int need(int liveness, FileEntry file) {
    return liveness * (GfsSettings.MOST_REPLICAS + 1) + file.replication();
  }

  /** Null if there is no such chunk. Looks up no sharer, so its file and index mean nothing. */
  public static ChunkEntry versions(Tables tables, long handle) {
    byte[] row = tables.get(Table.CHUNKS, handle);
    if (row == null) {
      return null;
    }
    Unpacker in = new Unpacker(row);
    in.count();
    return unpack(handle, in);
  }

  /** How many files have the chunk of this row. */
  public static int references(PackedTable.Row row) {
    return new Unpacker(row.value()).count();
  }

  private static Iterable<ChunkEntry> sharers(Tables tables, ChunkEntry chunk) {
    return () ->
        LazyIterators.map(
            tables.of(Table.SHARERS).within(chunk.handle(), PackedTable.NONE).iterator(),
            row -> {
              Unpacker in = new Unpacker(row.name());
              return new ChunkEntry(
                  chunk.handle(), in.wide(), in.count(), chunk.raised(), chunk.settled());
            });
  }

  /** How many files have it; 0 if there is no such chunk. */
  static int references(Tables tables, long handle) {
    byte[] row = tables.get(Table.CHUNKS, handle);
    return row == null ? 0 : new Unpacker(row).count();
  }

  static List<String> holders(Tables tables, long handle) {
    Row row = row(tables, handle);
    return row == null ? List.of() : row.holders();
  }

  public static Tables withNew(Tables tables, ChunkEntry chunk, List<String> holders) {
    return with(tables, new Row(chunk, 1, holders));
  }

  /**
   * @param versions whose file and index do not count
   */
  static Tables with(Tables tables, ChunkEntry versions, List<String> holders) {
    Row row = row(tables, versions.handle());
    ChunkEntry old = row.chunk();
    ChunkEntry chunk =
        new ChunkEntry(
            old.handle(), old.fileId(), old.index(), versions.raised(), versions.settled());
    return with(tables, new Row(chunk, row.references(), holders));
  }

  /** With one more file that has the chunk. */
  static Tables shared(Tables tables, long handle, long fileId, int index) {
    Row row = row(tables, handle);
    Tables more = withSharer(tables, handle, fileId, index, PackedTable.NONE);
    if (row.references() == 1) {
      more = withSharer(more, handle, row.chunk().fileId(), row.chunk().index(), PackedTable.NONE);
    }
    return with(more, new Row(row.chunk(), row.references() + 1, row.holders()));
  }

  /** With one file less that has the chunk, and without the chunk if that was the last. */
  static Tables released(Tables tables, long handle, long fileId, int index) {
    Row row = row(tables, handle);
    if (row.references() == 1) {
      return tables.with(Table.CHUNKS, handle, null);
    }
    Tables fewer = withSharer(tables, handle, fileId, index, null);
    ChunkEntry chunk = row.chunk();
    if (row.references() == 2) {
      chunk = sharers(fewer, chunk).iterator().next();
      fewer = withSharer(fewer, handle, chunk.fileId(), chunk.index(), null);
    }
    return with(fewer, new Row(chunk, row.references() - 1, row.holders()));
  }

  private static Tables withSharer(
      Tables tables, long handle, long fileId, int index, byte[] value) {
    byte[] name = new Packer().wide(fileId).number(index).toBytes();
    return tables.with(Table.SHARERS, handle, name, value);
  }

  private static Row row(Tables tables, long handle) {
    byte[] bytes = tables.get(Table.CHUNKS, handle);
    if (bytes == null) {
      return null;
    }
    Unpacker in = new Unpacker(bytes);
    int references = in.count();
    ChunkEntry chunk = unpack(handle, in);
    List<String> holders = new ArrayList<>();
    while (!in.isAtEnd()) {
      holders.add(tables.nodes().names().get(in.count()));
    }
    return new Row(chunk, references, List.copyOf(holders));
  }

  private static ChunkEntry unpack(long handle, Unpacker in) {
    return new ChunkEntry(handle, handle + in.signed(), in.count(), in.number(), in.number());
  }

  private static Tables with(Tables tables, Row row) {
    ChunkEntry chunk = row.chunk();
    Tables knowing = tables.knowing(row.holders());
    Packer out = new Packer().number(row.references()).signed(chunk.fileId() - chunk.handle());
    out.number(chunk.index()).number(chunk.raised()).number(chunk.settled());
    row.holders().forEach(node -> out.number(knowing.nodes().of(node)));
    return knowing.with(Table.CHUNKS, chunk.handle(), out.toBytes());
  }
}
