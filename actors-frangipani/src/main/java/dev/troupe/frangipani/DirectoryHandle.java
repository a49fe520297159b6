package dev.troupe.frangipani;

/**
 * A directory, whatever its name becomes. The handle holds nothing, so it needs no close and
 * outlives a lease. A directory that was deleted has no entries.
 */
public final class DirectoryHandle {
  final String path;
  final long inode;
  final long generation;

  DirectoryHandle(String path, Inode directory) {
    this.path = path;
    this.inode = directory.number();
    this.generation = directory.generation;
  }

  @Override
  public String toString() {
    return path;
  }
}
