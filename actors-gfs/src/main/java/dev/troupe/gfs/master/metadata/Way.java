package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.master.metadata.Namespace.Entry;
import dev.troupe.gfs.rights.UserRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The files and folders that exist of a path, from the root on.
 *
 * @param entry null if the path itself is missing
 */
record Way(String path, List<FileStatus> all, Entry entry) {

  /** The root's mode does not reach into the nodes' working folders, which all users need. */
  static Way of(Namespace names, String path) {
    FileStatus root =
        UserRights.isWorkingPath(path)
            ? new FileStatus("/", 0, FileKind.FOLDER, 0, 0, 0, 0, 0)
            : names.status(NamespacePath.ROOT, Entry.ROOT);
    return new Way("/", List.of(root), Entry.ROOT).down(names, path);
  }

  /** Goes on to a path at or below this one. */
  Way down(Namespace names, String to) {
    List<FileStatus> steps = new ArrayList<>(all);
    Entry at = entry;
    for (int from = path.equals("/") ? 0 : path.length(); at != null && from + 1 < to.length(); ) {
      int slash = to.indexOf('/', from + 1);
      int end = slash < 0 ? to.length() : slash;
      at = at.isFolder() ? names.child(at.folderId(), to.substring(from + 1, end)) : null;
      if (at != null) {
        steps.add(names.status(NamespacePath.of(to.substring(0, end)), at));
      }
      from = end;
    }
    return new Way(to, steps, at);
  }

  /** The way to a deleted file or folder, through what is left of the folders that it was in. */
  static Way toDeleted(Namespace names, HiddenName name) {
    Entry top = names.child(FolderRow.HIDDEN, name.name());
    List<FileStatus> steps = new ArrayList<>(of(names, name.path()).above());
    steps.add(names.status(NamespacePath.of(name.path()), top));
    return new Way(name.path(), steps, top);
  }

  List<FileStatus> above() {
    return entry == null ? all : all.subList(0, all.size() - 1);
  }

  Optional<FileStatus> found() {
    return entry == null ? Optional.empty() : Optional.of(last());
  }

  FileStatus last() {
    return all.get(all.size() - 1);
  }
}
