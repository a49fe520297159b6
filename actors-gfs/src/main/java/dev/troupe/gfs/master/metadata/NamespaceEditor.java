package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.NamespacePathRules;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.Tables.Table;
import dev.troupe.gfs.master.metadata.table.PackedTable;
import dev.troupe.gfs.objects.ObjectMetadata;
import java.util.function.UnaryOperator;

/**
 * Makes the next {@link Namespace} from one. It carries out what the rules have decided, and does
 * not check that again.
 */
public final class NamespaceEditor {
  private Namespace names;

  public NamespaceEditor(Tables tables) {
    names = new Namespace(tables);
  }

  /** Those of a new file system. */
  public static Tables first() {
    Tables tables = Tables.EMPTY;
    for (long id = FolderRow.ROOT; id <= FolderRow.GARBAGE; id++) {
      tables = tables.with(Table.FOLDERS, id, FolderRow.made(id, 0).pack());
    }
    return tables;
  }

  /** With all changes so far. */
  public Namespace names() {
    return names;
  }

  /** Changes the tables in a way that leaves the names as they are. */
  public void change(UnaryOperator<Tables> change) {
    names = new Namespace(change.apply(names.tables()));
  }

  /** Makes a folder and all above it, where they are missing, and tells its id. */
  public long makeFolder(NamespacePath path, long millis) {
    long at = FolderRow.ROOT;
    if (path.isRoot()) {
      return at;
    }
    for (String name : path.toString().substring(1).split("/", -1)) {
      Entry there = names.child(at, name);
      if (there == null) {
        there = new Entry(0, nextFolderId());
        put(FolderRow.made(there.folderId(), millis));
        attach(there, at, name);
      }
      at = there.folderId();
    }
    return at;
  }

  public long nextFolderId() {
    return names.tables().of(Table.FOLDERS).lastNumber() + 1;
  }

  /** Adds a file that is in no folder. */
  public void add(FileRow file) {
    put(file);
    set(Table.UNNAMED, file.id(), PackedTable.NONE);
  }

  /** Changes a file that stays where it is. */
  void update(FileRow old, FileRow now) {
    put(now);
    Totals more = now.totals().plus(old.totals(), -1);
    if (!more.equals(Totals.NONE)) {
      count(now.folder(), more, 0);
    }
  }

  /** Gives a path to a file that is in no folder, in place of a file that has it. */
  public void publish(long fileId, NamespacePath path, long millis) {
    set(Table.UNNAMED, fileId, null);
    place(new Entry(fileId, 0), path, millis);
  }

  /** Puts what is in no folder at a path, in place of a file that has it. */
  public void place(Entry entry, NamespacePath path, long millis) {
    long folder = makeFolder(path.parent(), millis);
    Entry replaced = names.child(folder, path.name());
    if (replaced != null) {
      delete(replaced, millis);
    }
    attach(entry, folder, path.name());
  }

  /** A free name in the same folder changes no totals, and so no folder above. */
  void rename(NamespacePath from, NamespacePath to, long millis) {
    long folder = names.entry(from.parent()).folderId();
    Entry entry = names.child(folder, from.name());
    if (!from.folder().equals(to.folder()) || names.child(folder, to.name()) != null) {
      move(entry, to, millis);
      return;
    }
    setEntry(folder, from.name(), null);
    link(entry, folder, to.name());
    int longest = longest(entry, to.name());
    if (longest > names.folder(folder).longest()) {
      count(folder, Totals.NONE, longest);
    }
  }

  void move(Entry entry, NamespacePath to, long millis) {
    detach(entry);
    place(entry, to, millis);
  }

  /** Makes garbage of all files at once, which takes time for each. */
  void delete(Entry entry, long millis) {
    detach(entry);
    takeApart(entry, millis, Integer.MAX_VALUE);
  }

  void describe(Entry entry, FileAttributes attributes, long modifiedMillis) {
    if (entry.isFolder()) {
      put(names.folder(entry.folderId()).described(attributes, modifiedMillis));
    } else {
      put(row(entry).described(row(entry).replication(), attributes, modifiedMillis));
    }
  }

  /** By {@link Entry#id()}; null removes them. */
  public void setMetadata(long id, byte[] metadata) {
    if (metadata != null || names.metadata(id) != null) {
      set(Table.METADATA, id, metadata);
    }
  }

  /** Gives a file those metadata of another, or of itself, that hold for other bytes too. */
  void keepHeaders(long fromId, long toId) {
    byte[] metadata = names.metadata(fromId);
    if (metadata != null) {
      setMetadata(toId, ObjectMetadata.unpack(metadata).afterChange().pack());
    }
  }

  void hide(HiddenName name) {
    Entry entry = names.entry(NamespacePath.of(name.path()));
    detach(entry);
    attach(entry, FolderRow.HIDDEN, name.name());
    set(Table.HIDDEN, name.id(), name.pack());
  }

  /**
   * @param below empty for all of it, or the path of a part of it
   */
  void undelete(long id, String below, NamespacePath to, long millis) {
    Entry top = names.child(FolderRow.HIDDEN, names.hidden().get(id).name());
    move(names.entry(top, below), to, millis);
    if (below.isEmpty()) {
      set(Table.HIDDEN, id, null);
    }
  }

  /**
   * Makes garbage of what is hidden. A folder waits for {@link #collect}.
   *
   * @param atOnce whether it counts as deleted long ago, so that its readers get no time
   */
  void expire(long id, boolean atOnce) {
    HiddenName name = names.hidden().get(id);
    long deletedMillis = atOnce ? 1 : Math.max(1, name.millis());
    Entry entry = names.child(FolderRow.HIDDEN, name.name());
    set(Table.HIDDEN, id, null);
    if (entry.isFolder()) {
      discard(entry, name.asGarbage(deletedMillis));
    } else {
      delete(entry, deletedMillis);
    }
  }

  /**
   * Leaves a folder to {@link #collect}.
   *
   * @param name as {@link HiddenName#asGarbage}
   */
  void discard(Entry folder, String name) {
    detach(folder);
    link(folder, FolderRow.GARBAGE, name);
  }

  /** Takes about so many files and folders out of the folders that are garbage. */
  void collect(int max) {
    int left = max;
    for (Child child : names.children(FolderRow.GARBAGE, "")) {
      left = takeApart(child.entry(), HiddenName.deletedMillisOf(child.name()), left);
      if (left < 0) {
        return;
      }
      setEntry(FolderRow.GARBAGE, child.name(), null);
    }
  }

  /**
   * Nobody asks for the totals of what is garbage, so they stay as they are.
   *
   * @return how many more may go; below 0 if the entry is still there
   */
  private int takeApart(Entry entry, long millis, int max) {
    if (max <= 0) {
      return -1;
    }
    if (!entry.isFolder()) {
      add(row(entry).placed(entry.fileId(), 0, "", millis));
      return max - 1;
    }
    int left = max;
    for (Child child : names.children(entry.folderId(), "")) {
      left = takeApart(child.entry(), millis, left);
      if (left < 0) {
        return left;
      }
      setEntry(entry.folderId(), child.name(), null);
    }
    set(Table.FOLDERS, entry.folderId(), null);
    setMetadata(entry.id(), null);
    return Math.max(0, left - 1);
  }

  /** Removes a deleted file that has no chunks left. */
  void forget(long fileId) {
    set(Table.FILES, fileId, null);
    setMetadata(fileId, null);
    set(Table.UNNAMED, fileId, null);
  }

  /**
   * Sets one of a file's chunks.
   *
   * @param handle null to remove it
   */
  public void setChunk(long fileId, int index, Long handle) {
    if (index > 0) {
      byte[] value = handle == null ? null : new Packer(8).wide(handle).toBytes();
      change(tables -> tables.with(Table.FILE_CHUNKS, fileId, Namespace.key(index), value));
    }
  }

  private void attach(Entry entry, long folder, String name) {
    count(folder, link(entry, folder, name), longest(entry, name));
  }

  private int longest(Entry entry, String name) {
    int below = entry.isFolder() ? names.folder(entry.folderId()).longest() : 0;
    return below + 1 + NamespacePathRules.utf8Length(name);
  }

  /** Puts an entry into a folder, and tells what that and those above it have yet to count. */
  public Totals link(Entry entry, long folder, String name) {
    if (!entry.isFolder()) {
      return link(row(entry), folder, name);
    }
    FolderRow row = names.folder(entry.folderId()).placed(entry.folderId(), folder, name);
    put(row);
    return name(entry, folder, name, row.totals());
  }

  /** The same for a file whose row need not be stored yet. */
  Totals link(FileRow file, long folder, String name) {
    put(file.placed(file.id(), folder, name, 0));
    return name(new Entry(file.id(), 0), folder, name, file.totals());
  }

  private Totals name(Entry entry, long folder, String name, Totals totals) {
    setEntry(folder, name, entry);
    if (totals.records() > 0) {
      set(Table.RECORDS, folder, name, entry);
    }
    return totals;
  }

  private void detach(Entry entry) {
    if (entry.isFolder()) {
      FolderRow row = names.folder(entry.folderId());
      setEntry(row.parent(), row.name(), null);
      count(row.parent(), Totals.NONE.plus(row.totals(), -1), 0);
    } else {
      FileRow row = row(entry);
      setEntry(row.folder(), row.name(), null);
      count(row.folder(), Totals.NONE.plus(row.totals(), -1), 0);
    }
  }

  /** Adds to the totals of a folder and of all above it. */
  void count(long folder, Totals more, int pathBytes) {
    int bytes = pathBytes;
    for (long at = folder; at != 0; ) {
      FolderRow row = names.folder(at);
      put(row.grown(more, bytes));
      if (more.records() != 0 && row.parent() != 0) {
        boolean any = row.below().records() + more.records() > 0;
        set(Table.RECORDS, row.parent(), row.name(), any ? new Entry(0, at) : null);
      }
      bytes += 1 + NamespacePathRules.utf8Length(row.name());
      at = row.parent();
    }
  }

  private FileRow row(Entry entry) {
    return names.file(entry.fileId()).row();
  }

  public void put(FileRow file) {
    set(Table.FILES, file.id(), file.pack());
  }

  public void put(FolderRow folder) {
    set(Table.FOLDERS, folder.id(), folder.pack());
  }

  private void setEntry(long folder, String name, Entry entry) {
    set(Table.ENTRIES, folder, name, entry);
    if (entry == null && names.tables().of(Table.RECORDS).size() > 0) {
      set(Table.RECORDS, folder, name, null);
    }
  }

  private void set(Table table, long folder, String name, Entry entry) {
    byte[] value = entry == null ? null : entry.pack();
    change(tables -> tables.with(table, folder, Packer.encode(name), value));
  }

  private void set(Table table, long number, byte[] value) {
    names = new Namespace(names.tables().with(table, number, value));
  }
}
