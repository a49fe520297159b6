package dev.troupe.frangipani.fsck;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Content;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Metadata;
import dev.troupe.frangipani.layout.Segment;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Ordinary operations on the live disk. Others have worked since the snapshot, so each looks again
 * under its locks, and leaves to the next check what it cannot be sure of.
 */
final class Repairs {
  private static final String LOST_AND_FOUND = "/lost+found";

  private Repairs() {}

  static Consumer<Transaction> ifUnchanged(Inode seen, BiConsumer<Transaction, Inode> change) {
    return tx -> {
      Inode now = tx.inode(seen.number(), Mode.EXCLUSIVE);
      if (now.version == seen.version) {
        change.accept(tx, tx.edit(now));
      }
    };
  }

  /** A segment is made full, not empty, so that nobody is given an inode that is in use. */
  static Consumer<Transaction> blank(long block, long highestVersion) {
    return tx -> {
      tx.lock(Layout.lockOf(block), Mode.EXCLUSIVE);
      if (tx.content(block) instanceof Content.Damaged) {
        tx.writer().cache.observe(highestVersion);
        Metadata blank = tx.put(Metadata.blank(block));
        if (blank instanceof Segment segment) {
          LongStream.range(segment.first(), segment.first() + Segment.INODES)
              .forEach(inode -> segment.set(inode, true));
        } else if (blank instanceof Inode inode && inode.isDirectory()) {
          tx.put(new Bucket(Layout.bucket(inode.number(), 0)));
        }
      }
    };
  }

  static Consumer<Transaction> setBit(long number) {
    return tx ->
        tx.edit(tx.segment(Layout.segmentOf(number)))
            .set(number, !tx.inode(number, Mode.SHARED).isFree());
  }

  /**
   * Whoever makes or moves a name changes its inode. So the entry is still bad if that has not
   * changed.
   */
  static Consumer<Transaction> removeEntry(
      Inode seen, long bucket, DirectoryEntry entry, Optional<Inode> seenChild) {
    return tx -> {
      Inode directory = tx.inode(seen.number(), Mode.EXCLUSIVE);
      Inode child = tx.inode(entry.inode(), Mode.SHARED);
      boolean stillBad =
          child.kind != entry.kind()
              || seenChild.filter(then -> then.version == child.version).isPresent();
      if (stillBad
          && directory.isDirectory()
          && directory.generation == seen.generation
          && entry.equals(tx.bucket(bucket).find(entry.name()))) {
        tx.edit(tx.bucket(bucket)).remove(entry.name());
        tx.edit(directory).size--;
      }
    };
  }

  static void reconnect(Transaction tx, Inode lost) {
    Lookup place = Lookup.ofName(tx, LOST_AND_FOUND, Mode.EXCLUSIVE);
    if (place.inode() == null) {
      NameRules.create(tx, place, FileKind.DIRECTORY, 0700);
    }
    Lookup name =
        Lookup.ofName(tx, LOST_AND_FOUND + "/" + lost.number() + "-" + lost.generation, Mode.SHARED)
            .absent();
    Directory.add(tx, name.parent(), name.name(), lost);
  }

  /** With the segment, whose version must stay above those of its free inodes. */
  static Consumer<Transaction> cutStrayBytes(long number) {
    return tx -> {
      tx.edit(tx.segment(Layout.segmentOf(number)));
      Inode inode = tx.edit(tx.inode(number, Mode.EXCLUSIVE));
      tx.onCommit(() -> tx.writer().cache.cutStrayBytes(inode.block, inode.dataBytes()));
    };
  }
}
