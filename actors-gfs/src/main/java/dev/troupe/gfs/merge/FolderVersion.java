package dev.troupe.gfs.merge;

import dev.troupe.kryo.KryoMessage;

/**
 * Tells whether a tree has changed. A {@link FolderMerge} raises the time, and other writers change
 * the totals.
 *
 * @param length of all its files
 */
public record FolderVersion(long modifiedMillis, long files, long length) implements KryoMessage {

  /** Of a path that nothing has. */
  public static final FolderVersion ABSENT = new FolderVersion(-1, 0, 0);

  public boolean exists() {
    return !equals(ABSENT);
  }
}
