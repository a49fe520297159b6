package dev.troupe.frangipani;

/**
 * Something that {@link Fsck} has found wrong.
 *
 * @param where the path, or else the number of the inode or the segment
 */
public record Finding(Kind kind, String where, String what) {
  /** What can be wrong, and what a repair does about it. */
  public enum Kind {
    /**
     * Metadata that cannot be read. It is made blank, and what it has named turns up as other
     * findings.
     */
    DAMAGED_BLOCK,

    /**
     * An entry names a free inode or one of another kind, or is in a wrong bucket. It is removed.
     */
    BAD_ENTRY,
    /** A directory's size is not the number of its entries. It is set. */
    WRONG_SIZE,
    /** Petal has bytes beyond the end of a file. They are decommitted. */
    STRAY_DATA,
    /** The bitmap and an inode disagree. The inode is right. */
    WRONG_BITMAP,
    /** No path leads to an inode. It gets a name in {@code /lost+found}. */
    UNREACHABLE,
    /** An inode's count of links is not the number of its names. It is set. */
    WRONG_LINKS,
    /** A deleted file that no workstation is going to free. It is freed. */
    FORGOTTEN_ORPHAN,
    /** Petal has bytes where an inode tells of a hole. They count as data again. */
    WRONG_HOLES
  }

  @Override
  public String toString() {
    return where + ": " + what;
  }
}
