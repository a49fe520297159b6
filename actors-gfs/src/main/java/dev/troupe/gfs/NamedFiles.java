package dev.troupe.gfs;

import java.util.List;
import java.util.TreeSet;

/** The first few paths of any number of files, for people. */
final class NamedFiles {
  private static final int MOST = 10;

  private final TreeSet<String> paths = new TreeSet<>();
  private boolean more;

  void add(MasterFile file) {
    paths.add(
        file.isDraft()
            ? "a file that is being written"
            : file.path() + (file.isHidden() ? " (deleted)" : ""));
    if (paths.size() > MOST) {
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
