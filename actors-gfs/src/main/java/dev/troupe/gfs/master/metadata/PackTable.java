package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The rows of packs in {@link Tables}, and the index from a pack to its files. */
public final class PackTable {

  private PackTable() {}

  /** The files that have bytes in a pack, by offset. Hidden and deleted ones are among them. */
  public static Iterable<FileEntry> files(Namespace names, long packId) {
    Iterable<PackedTable.Row> rows =
        names.tables().of(Table.PACK_FILES).within(packId, PackedTable.NONE);
    return () -> LazyIterators.map(rows.iterator(), row -> names.file(fileId(row)));
  }

  /** Up to so many files of a pack that have a path. */
  public static List<FileEntry> named(Namespace names, long packId, int max) {
    List<FileEntry> named = new ArrayList<>();
    for (Iterator<FileEntry> all = files(names, packId).iterator();
        named.size() < max && all.hasNext(); ) {
      FileEntry file = all.next();
      if (AppendRules.hasPath(file)) {
        named.add(file);
      }
    }
    return named;
  }

  /** Whether any file has this range. */
  public static boolean isUsed(Namespace names, PackRange range) {
    byte[] offset = new Packer(8).wide(range.offset()).toBytes();
    Iterator<PackedTable.Row> rows =
        names.tables().of(Table.PACK_FILES).within(range.packId(), offset).iterator();
    return rows.hasNext() && new Unpacker(rows.next().name()).wide() == range.offset();
  }

  /** Counts a file among those of its pack. */
  static void add(NamespaceEditor edit, long fileId, PackRange range) {
    if (!isUsed(edit.names(), range)) {
      count(edit, range, range.length());
    }
    index(edit, fileId, range, PackedTable.NONE);
  }

  static void remove(NamespaceEditor edit, long fileId, PackRange range) {
    index(edit, fileId, range, null);
    if (!isUsed(edit.names(), range)) {
      count(edit, range, -range.length());
    }
  }

  static void put(NamespaceEditor edit, PackEntry pack) {
    edit.change(tables -> tables.with(Table.PACKS, pack.id(), pack.pack()));
  }

  static void drop(NamespaceEditor edit, long packId) {
    edit.change(tables -> tables.with(Table.PACKS, packId, null));
  }

  private static void count(NamespaceEditor edit, PackRange range, int bytes) {
    PackEntry pack = edit.names().pack(range.packId());
    int length = Math.max(pack.length(), (int) range.end());
    put(
        edit,
        new PackEntry(
            pack.id(), pack.open(), pack.ofCompaction(), length, pack.liveBytes() + bytes));
  }

  private static void index(NamespaceEditor edit, long fileId, PackRange range, byte[] value) {
    byte[] name = new Packer().wide(range.offset()).wide(fileId).toBytes();
    edit.change(tables -> tables.with(Table.PACK_FILES, range.packId(), name, value));
  }

  private static long fileId(PackedTable.Row row) {
    Unpacker in = new Unpacker(row.name());
    in.skip(Long.BYTES);
    return in.wide();
  }
}
