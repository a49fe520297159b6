package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Blocks;

/** The operations on the holes of open files, each as if it were alone with the disk. */
public final class HoleRules {
  /** One transaction empties no more, so that the cache stays within its limits. */
  private static final int BLOCKS_PER_STEP = 1024;

  private HoleRules() {}

  /**
   * Does {@code SEEK_DATA} or {@code SEEK_HOLE}. The end of the file counts as a hole. A mapped
   * file has no other, since the kernel may have changed any of its pages.
   */
  public static long seek(Transaction tx, OpenFile open, long from, boolean data) {
    Inode file = tx.inode(open, Mode.SHARED);
    Holes holes = tx.isMappedForWriting(file) ? Holes.NONE : file.holes;
    boolean within = from >= 0 && from < file.size;
    long found = within && holes.contains(from) == data ? holes.endOfRun(from) : from;
    if (!within || (data && found >= file.size)) {
      throw Errno.ENXIO.at(open.path, "it has no bytes from there on");
    }
    return Math.min(found, file.size);
  }

  public static long skipHole(Transaction tx, OpenFile open, long from) {
    Inode file = tx.inode(open, Mode.SHARED);
    return file.holes.contains(from) ? Math.min(file.holes.endOfRun(from), file.size) : from;
  }

  /** Petal reserves no space, even for an overwrite. So this checks that there is enough now. */
  public static void allocate(Transaction tx, OpenFile open, long from, long to, boolean keepSize) {
    Inode file = FileRules.accessed(tx, open, Mode.EXCLUSIVE, from);
    FileRules.requireFit(open, to);
    long missing =
        file.holes.bytesBefore(Math.min(to, file.size))
            - file.holes.bytesBefore(Math.min(from, file.size))
            + Math.max(0, to - Math.max(from, file.size));
    LiveMount mount = tx.writer();
    if (missing > 0 && missing > mount.petal.available() - mount.writeBack.unwrittenBytes()) {
      throw Reason.NO_SPACE.at(open.path);
    } else if (!keepSize && to > file.size) {
      FileRules.resize(tx, file, to);
    }
  }

  /**
   * Turns the first bytes of a range into zeros, and returns where to go on. To the log this is an
   * overwrite with empty blocks, so every workstation can replay it.
   */
  public static long punch(Transaction tx, OpenFile open, long from, long to) {
    Inode file = FileRules.accessed(tx, open, Mode.EXCLUSIVE, from);
    long size = file.size;
    long end = Math.min(to, size);
    if (from >= end) {
      return to;
    } else if (end == size && from % Blocks.SIZE == 0) {
      FileRules.resize(tx, file, from);
      FileRules.resize(tx, tx.edit(file), size);
      return to;
    }
    FileRules.resize(tx, file, size);
    Inode edited = tx.edit(file);
    long at = from;
    for (int count = 0; at < end && count < BLOCKS_PER_STEP; count++) {
      if (file.holes.contains(at)) {
        at = file.holes.endOfRun(at);
      } else {
        long next = Math.min(end, FileRules.nextBlock(at));
        clear(tx, edited, at, (int) (next - at));
        at = next;
      }
    }
    return at < end ? at : to;
  }

  /** Within one block, which becomes a hole if nothing but zeros is left of it. */
  private static void clear(Transaction tx, Inode edited, long at, int count) {
    long block = Layout.data(edited.number(), at);
    int from = (int) (at % Blocks.SIZE);
    Page page = count == Blocks.SIZE ? Page.hole() : tx.page(block);
    if (page.isZeroOutside(from, count)) {
      tx.write(block, Page.hole(), empty -> {});
      edited.holes = edited.holes.with(Holes.blockAt(at), Holes.blockAt(at) + 1);
    } else {
      tx.write(block, page, same -> same.clear(from, count));
    }
  }
}
