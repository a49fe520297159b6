package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import dev.troupe.gfs.master.metadata.table.NumberedTable;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The names and the files behind them (§4.1). Immutable; {@link NamespaceEditor} makes the next.
 *
 * <p>Unlike the paper's table of full paths, ours has a row for each name in its folder. So a
 * folder is renamed or hidden by the change of one row, whatever is in it.
 */
public final class Namespace {

  /**
   * What a name stands for.
   *
   * @param fileId 0 for a folder
   * @param folderId 0 for a file
   */
  public record Entry(long fileId, long folderId) {
    public static final Entry ROOT = new Entry(0, FolderRow.ROOT);

    public boolean isFolder() {
      return fileId == 0;
    }

    /** Negative for a folder. */
    public long id() {
      return isFolder() ? -folderId : fileId;
    }

    byte[] pack() {
      return new Packer(8).wide(id()).toBytes();
    }

    static Entry unpack(byte[] bytes) {
      long id = new Unpacker(bytes).wide();
      return id < 0 ? new Entry(0, -id) : new Entry(id, 0);
    }
  }

  /** A name in a folder. */
  public record Child(String name, Entry entry) {}

  /**
   * Where a file is.
   *
   * @param top the folder above all others of it; 0 if it is in none
   * @param path as {@link FileEntry#path()}
   * @param deletedMillis not 0 below {@link FolderRow#GARBAGE}
   */
  record Place(long top, NamespacePath path, long deletedMillis) {}

  public static final Namespace EMPTY = new Namespace(NamespaceEditor.first());

  private final Tables tables;

  /** 1 or -1 once it is known, which any thread may find out. */
  private int hasGarbage;

  Namespace(Tables tables) {
    this.tables = tables;
  }

  public Tables tables() {
    return tables;
  }

  /** Null if there is nothing at this path. */
  public Entry entry(NamespacePath path) {
    return entry(Entry.ROOT, path.asFolder());
  }

  /**
   * Null if there is nothing.
   *
   * @param below empty, or names with a slash before each
   */
  Entry entry(Entry top, String below) {
    return entry(Table.ENTRIES, top, below);
  }

  private Entry entry(Table table, Entry top, String below) {
    Entry at = top;
    for (int from = 0; at != null && from < below.length(); ) {
      int slash = below.indexOf('/', from + 1);
      int to = slash < 0 ? below.length() : slash;
      at = at.isFolder() ? child(table, at.folderId(), below.substring(from + 1, to)) : null;
      from = to;
    }
    return at;
  }

  /** Null if the folder has no such name. */
  public Entry child(long folderId, String name) {
    return child(Table.ENTRIES, folderId, name);
  }

  private Entry child(Table table, long folderId, String name) {
    byte[] entry = tables.of(table).get(folderId, Packer.encode(name));
    return entry == null ? null : Entry.unpack(entry);
  }

  /** What is in a folder from this name on, sorted. */
  public Iterable<Child> children(long folderId, String from) {
    Iterable<PackedTable.Row> rows = tables.of(Table.ENTRIES).within(folderId, Packer.encode(from));
    return () ->
        LazyIterators.map(
            rows.iterator(),
            row -> new Child(Unpacker.decode(row.name()), Entry.unpack(row.value())));
  }

  public FolderRow folder(long folderId) {
    return FolderRow.unpack(folderId, tables.get(Table.FOLDERS, folderId));
  }

  /** Null if there is no such file; a deleted one is there until it is forgotten. */
  public FileEntry file(long fileId) {
    byte[] row = tables.get(Table.FILES, fileId);
    return row == null ? null : new FileEntry(FileRow.unpack(fileId, row), this);
  }

  /** By {@link Entry#id()}; null unless it was put as an object. */
  public byte[] metadata(long id) {
    return tables.get(Table.METADATA, id);
  }

  /** All files by their ids: published, hidden and deleted ones, and drafts. */
  public NumberedTable<FileEntry> files() {
    return new NumberedTable<>(
        tables.of(Table.FILES),
        row -> new FileEntry(FileRow.unpack(row.number(), row.value()), this));
  }

  /** The packs that are not dropped. */
  public NumberedTable<PackEntry> packs() {
    return new NumberedTable<>(tables.of(Table.PACKS), PackEntry::unpack);
  }

  /** Null if there is no such pack, or it is dropped. */
  public PackEntry pack(long packId) {
    return packs().get(packId);
  }

  /** Drafts and deleted files. */
  public NumberedTable<FileEntry> unnamed() {
    return new NumberedTable<>(tables.of(Table.UNNAMED), row -> file(row.number()));
  }

  /** What can be undeleted, the oldest first. */
  public NumberedTable<HiddenName> hidden() {
    return new NumberedTable<>(tables.of(Table.HIDDEN), HiddenName::unpack);
  }

  public QuotaTable quotas() {
    return new QuotaTable(this);
  }

  /** Whether there are deleted folders that are not taken apart yet. */
  public boolean hasGarbage() {
    if (hasGarbage == 0) {
      hasGarbage = children(FolderRow.GARBAGE, "").iterator().hasNext() ? 1 : -1;
    }
    return hasGarbage > 0;
  }

  /** How many files have a path. */
  public int namedFiles() {
    return (int) folder(FolderRow.ROOT).below().files();
  }

  /** How many folders have a path, without the root. */
  public int folders() {
    return (int) folder(FolderRow.ROOT).below().folders();
  }

  /** How many files and folders there are, with or without a path. */
  public int size() {
    return tables.of(Table.FILES).size()
        + tables.of(Table.FOLDERS).size()
        - (int) FolderRow.GARBAGE;
  }

  /** Of it and all below it. */
  public FolderRow.Totals totals(Entry entry) {
    return entry.isFolder()
        ? folder(entry.folderId()).totals()
        : file(entry.fileId()).row().totals();
  }

  long handle(FileRow file, int index) {
    return index == 0
        ? file.firstChunk()
        : new Unpacker(tables.of(Table.FILE_CHUNKS).get(file.id(), key(index))).wide();
  }

  static byte[] key(int index) {
    return new Packer(8).wide(index).toBytes();
  }

  Place place(long folderId, String name) {
    ArrayDeque<String> parts = new ArrayDeque<>(List.of(name));
    long top = folderId;
    while (top > FolderRow.GARBAGE) {
      FolderRow folder = folder(top);
      parts.push(folder.name());
      top = folder.parent();
    }
    if (top == 0 || top == FolderRow.GARBAGE) {
      return new Place(top, null, top == 0 ? 0 : HiddenName.deletedMillisOf(parts.pop()));
    }
    parts.push(top == FolderRow.HIDDEN ? HiddenName.pathOf(parts.pop()) : "");
    return new Place(top, NamespacePath.of(String.join("/", parts)), 0);
  }

  public FileStatus status(NamespacePath path) {
    return status(path, entry(path));
  }

  FileStatus status(NamespacePath path, Entry entry) {
    return entry.isFolder()
        ? folder(entry.folderId()).status(path.toString())
        : file(entry.fileId()).row().status(path.toString());
  }

  /**
   * The files at a path and below it, depth first and sorted by name.
   *
   * @param after the file behind which to begin, which need not be there any more; null for all
   */
  public Iterable<FileEntry> filesBelow(NamespacePath path, NamespacePath after) {
    return () -> new NamespaceWalk(this).files(path, after);
  }

  /** The files of records at a path and below it. Other files cost nothing. */
  public List<FileEntry> recordsAt(NamespacePath path) {
    List<FileEntry> found = new ArrayList<>();
    Entry top = path.isRoot() ? Entry.ROOT : entry(Table.RECORDS, Entry.ROOT, path.asFolder());
    if (top != null) {
      addRecords(top, found);
    }
    return found;
  }

  private void addRecords(Entry entry, List<FileEntry> found) {
    if (!entry.isFolder()) {
      found.add(file(entry.fileId()));
      return;
    }
    for (PackedTable.Row row :
        tables.of(Table.RECORDS).within(entry.folderId(), PackedTable.NONE)) {
      addRecords(Entry.unpack(row.value()), found);
    }
  }

  /** Whether a path below this entry would be too long if the entry had that path. */
  boolean isTooLongAt(Entry entry, String path) {
    return exceeds(entry, NamespacePathRules.MAX_PATH_BYTES - NamespacePathRules.utf8Length(path));
  }

  private boolean exceeds(Entry entry, int bytes) {
    if (bytes < 0 || !entry.isFolder() || folder(entry.folderId()).longest() <= bytes) {
      return bytes < 0;
    }
    for (Child child : children(entry.folderId(), "")) {
      if (exceeds(child.entry(), bytes - 1 - NamespacePathRules.utf8Length(child.name()))) {
        return true;
      }
    }
    return false;
  }
}
