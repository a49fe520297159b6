package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.master.metadata.Namespace.Child;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.master.metadata.table.LazyIterators;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** One walk through the files of a tree, depth first and sorted by name. */
final class NamespaceWalk {

  private record Level(String path, Iterator<Child> rest) {}

  private final Namespace names;
  private final ArrayDeque<Level> levels = new ArrayDeque<>();

  NamespaceWalk(Namespace names) {
    this.names = names;
  }

  /** See {@link Namespace#filesBelow}. */
  Iterator<FileEntry> files(NamespacePath top, NamespacePath after) {
    Entry entry = names.entry(top);
    if (entry == null || (after != null && !(entry.isFolder() && after.isBelow(top)))) {
      return Collections.emptyIterator();
    }
    if (!entry.isFolder()) {
      return List.of(file(top, entry)).iterator();
    }
    String path = top.asFolder();
    if (after == null) {
      enter(path, entry, "");
    } else {
      for (String name : after.toString().substring(path.length() + 1).split("/", -1)) {
        if (entry != null && entry.isFolder()) {
          enter(path, entry, name + '\0');
          entry = names.child(entry.folderId(), name);
          path += "/" + name;
        }
      }
    }
    return LazyIterators.generate(this::next);
  }

  private void enter(String path, Entry folder, String from) {
    levels.push(new Level(path, names.children(folder.folderId(), from).iterator()));
  }

  private FileEntry next() {
    while (!levels.isEmpty()) {
      Level level = levels.element();
      if (!level.rest().hasNext()) {
        levels.pop();
        continue;
      }
      Child child = level.rest().next();
      if (!child.entry().isFolder()) {
        return file(new NamespacePath(level.path(), child.name()), child.entry());
      }
      enter(level.path() + "/" + child.name(), child.entry(), "");
    }
    return null;
  }

  private FileEntry file(NamespacePath path, Entry entry) {
    return new FileEntry(names.file(entry.fileId()).row(), names, path);
  }
}
