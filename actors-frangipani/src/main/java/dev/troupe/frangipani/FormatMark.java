package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.lock.Mode;

/**
 * Keeps a checker away from metadata of a later format than its own, which it would blank as
 * damaged. The mark is the disk's last inode: a file without a name, whose count of buckets is the
 * negated highest format. A checker that knows no mark fails on that count, before any repair.
 */
final class FormatMark {
  static final long INODE = Layout.INODES - 1;
  static final long BLOCK = Layout.inode(INODE);

  private FormatMark() {}

  /** In the transaction that writes such a block, so no snapshot has the block without the mark. */
  static void raise(Transaction tx, int format) {
    Inode mark = tx.inode(INODE, Mode.SHARED);
    if (format(mark) < format) {
      Inode raised = tx.edit(mark);
      raised.begin(FileKind.FILE, 0, 0, tx.now());
      raised.buckets = -format;
    }
  }

  static void requireKnown(Inode mark) {
    if (format(mark) > Metadata.EXTENDED) {
      throw Reason.INVALID.at("fsck", "a later release has written to this disk; check with that");
    }
  }

  private static int format(Inode mark) {
    return -mark.buckets;
  }
}
