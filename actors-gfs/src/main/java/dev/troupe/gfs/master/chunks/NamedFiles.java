package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.metadata.FileEntry;
import java.util.List;
import java.util.TreeSet;

/** Names the first few of any number of files in a message. */
final class NamedFiles {
  private static final int MAX = 10;

  private final TreeSet<String> paths = new TreeSet<>();
  private boolean more;

  void add(FileEntry file) {
    if (file.isPack()) {
      file.namedInPack(MAX + 1).forEach(this::add);
      return;
    }
    paths.add(
        file.isDraft()
            ? "a file that is being written"
            : file.path() + (file.isHidden() ? " (deleted)" : ""));
    if (paths.size() > MAX) {
      paths.pollLast();
      more = true;
    }
  }

  List<String> paths() {
    return List.copyOf(paths);
  }

  @Override
  public String toString() {
    return String.join(", ", paths) + (more ? " and more files" : "");
  }
}
