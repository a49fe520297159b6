package dev.troupe.frangipani;

import dev.troupe.frangipani.layout.Inode;
import org.apache.pekko.annotation.InternalApi;

/**
 * A directory, whatever its name becomes. The handle holds nothing, so it needs no close and
 * outlives a lease. A directory that was deleted has no entries.
 */
public final class DirectoryHandle {
  @InternalApi public final String path;
  @InternalApi public final long inode;
  @InternalApi public final long generation;

  @InternalApi
  public DirectoryHandle(String path, Inode directory) {
    this.path = path;
    this.inode = directory.number();
    this.generation = directory.generation;
  }

  @Override
  public String toString() {
    return path;
  }
}
