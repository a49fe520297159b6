package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.FrangipaniException.Reason;

/**
 * Keeps a checker away from metadata of a later format than its own, which it would blank as
 * damaged. The mark is the disk's last inode: a file without a name, whose count of buckets is the
 * negated highest format. A checker that knows no mark fails on that count, before any repair.
 */
public final class FormatMark {
  public static final long INODE = Layout.INODES - 1;
  public static final long BLOCK = Layout.inode(INODE);

  private FormatMark() {}

  public static void requireKnown(Inode mark) {
    if (format(mark) > Metadata.EXTENDED) {
      throw Reason.INVALID.at("fsck", "a later release has written to this disk; check with that");
    }
  }

  public static int format(Inode mark) {
    return -mark.buckets;
  }
}
