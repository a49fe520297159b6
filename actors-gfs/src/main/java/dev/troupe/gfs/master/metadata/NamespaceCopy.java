package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.common.FileRow;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import java.util.Iterator;

/**
 * Duplicates the metadata of one file or tree (§3.4), depth first and in name order. A tree may
 * take many steps. Until it is whole it lies among the hidden names, under one that no path has.
 */
final class NamespaceCopy {
  private static final String UNFINISHED = "snapshot";

  /**
   * How far the copy of a folder has come. Immutable.
   *
   * @param from the next name is not before this one
   * @param above null for the top of the tree
   */
  record Level(long sourceId, long copyId, String from, Level above) {}

  private final Namespace source;
  private final NamespaceEditor edit;
  private long lastFileId;
  private long copied;

  /**
   * @param source as it was when the copy began
   * @param names to which the copy is added
   */
  NamespaceCopy(Namespace source, Namespace names, long lastFileId) {
    this.source = source;
    this.edit = new NamespaceEditor(names.tables());
    this.lastFileId = lastFileId;
  }

  /** With all that is copied so far. */
  Namespace names() {
    return edit.names();
  }

  long lastFileId() {
    return lastFileId;
  }

  /** Makes the whole copy, and the folders above it. */
  void atOnce(NamespacePath from, NamespacePath to, long millis) {
    Entry entry = source.entry(from);
    if (entry.isFolder()) {
      Level top = begin(entry.folderId());
      advance(top, Long.MAX_VALUE);
      edit.move(new Entry(0, top.copyId()), to, millis);
    } else {
      FileRow copy = copyOfFile(entry);
      edit.put(copy);
      edit.place(new Entry(copy.id(), 0), to, millis);
    }
  }

  Level begin(long folderId) {
    String name = HiddenName.name(UNFINISHED, edit.nextFolderId());
    return enter(folderId, FolderRow.HIDDEN, name, null);
  }

  /** Copies about so many names and further chunks. Returns where to go on; null at the end. */
  Level advance(Level first, long max) {
    Level level = first;
    while (level != null && copied < max) {
      level = advanceWithin(level, max);
    }
    return level;
  }

  private Level advanceWithin(Level level, long max) {
    Iterator<Child> rest = source.children(level.sourceId(), level.from()).iterator();
    Totals files = Totals.NONE;
    Child next = rest.hasNext() ? rest.next() : null;
    while (next != null && !next.entry().isFolder() && copied < max) {
      files = files.plus(edit.link(copyOfFile(next.entry()), level.copyId(), next.name()), 1);
      next = rest.hasNext() ? rest.next() : null;
    }
    edit.count(level.copyId(), files, 0);
    if (next == null) {
      return level.above();
    }
    return next.entry().isFolder()
        ? enter(next.entry().folderId(), level.copyId(), next.name(), at(level, next.name() + '\0'))
        : at(level, next.name());
  }

  private static Level at(Level level, String name) {
    return new Level(level.sourceId(), level.copyId(), name, level.above());
  }

  private Level enter(long sourceId, long parent, String name, Level above) {
    FolderRow folder = source.folder(sourceId);
    long id = edit.nextFolderId();
    edit.put(
        FolderRow.made(id, 0)
            .described(folder.attributes(), folder.modifiedMillis())
            .grown(Totals.NONE, folder.longest()));
    edit.count(parent, edit.link(new Entry(0, id), parent, name), 0);
    edit.setMetadata(-id, source.metadata(-sourceId));
    copied++;
    return new Level(sourceId, id, "", above);
  }

  /** The row is not stored yet. */
  private FileRow copyOfFile(Entry entry) {
    FileEntry file = source.file(entry.fileId());
    FileRow copy = FileChunks.share(edit, file, ++lastFileId, file.length());
    edit.setMetadata(copy.id(), source.metadata(file.id()));
    copied += Math.max(1, copy.chunks());
    boolean first = file.kind() == FileKind.RECORDS && file.origin() == 0;
    return first ? copy.from(file.id()) : copy;
  }
}
