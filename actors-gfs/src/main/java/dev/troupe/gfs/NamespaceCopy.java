package dev.troupe.gfs;

import dev.troupe.gfs.Namespace.Child;
import dev.troupe.gfs.Namespace.Entry;

/** Duplicates the metadata of one file or tree (§3.4). The copies get their ids in name order. */
final class NamespaceCopy {
  private final Namespace source;
  private final NamespaceEditor edit;
  private long lastFileId;

  NamespaceCopy(Namespace source, long lastFileId) {
    this.source = source;
    this.edit = new NamespaceEditor(source.tables());
    this.lastFileId = lastFileId;
  }

  /** The names with the copy, and with the folders above it. */
  Namespace of(NamespacePath from, NamespacePath to, long millis) {
    edit.place(copy(source.entry(from)), to, millis);
    return edit.names();
  }

  long lastFileId() {
    return lastFileId;
  }

  /** The copy is in no folder yet. */
  private Entry copy(Entry entry) {
    if (!entry.isFolder()) {
      return copy(source.file(entry.fileId()));
    }
    FolderRow folder = source.folder(entry.folderId());
    FolderRow empty = FolderRow.made(edit.nextFolderId(), 0);
    edit.put(empty);
    FolderRow.Totals below = FolderRow.Totals.NONE;
    for (Child child : source.children(folder.id(), "")) {
      below = below.plus(edit.link(copy(child.entry()), empty.id(), child.name()), 1);
    }
    edit.put(
        empty
            .described(folder.attributes(), folder.modifiedMillis())
            .grown(below, folder.longest()));
    return new Entry(0, empty.id());
  }

  private Entry copy(MasterFile file) {
    FileRow copy = FileChunks.share(edit, file, ++lastFileId, file.length());
    boolean first = file.kind() == FileKind.RECORDS && file.origin() == 0;
    edit.put(first ? copy.from(file.id()) : copy);
    return new Entry(copy.id(), 0);
  }
}
