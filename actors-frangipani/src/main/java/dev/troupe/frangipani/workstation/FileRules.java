package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.layout.Holes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.Page;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.petal.Blocks;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The operations on open files, each as if it were alone with the disk. */
public final class FileRules {

  /** One read or write moves no more. */
  public static final int MAX_BYTES = 1 << 20;

  public static final int MAX_RANGES = 1000;

  private FileRules() {}

  public static OpenFile open(Transaction tx, String path, Set<OpenFlag> flags, int mode) {
    boolean mustBeNew = flags.contains(OpenFlag.CREATE_NEW);
    boolean creates = mustBeNew || flags.contains(OpenFlag.CREATE);
    boolean writes = flags.contains(OpenFlag.WRITE);
    boolean follows = !mustBeNew && (path.endsWith("/") || !flags.contains(OpenFlag.NO_FOLLOW));
    Lookup place =
        Lookup.of(
            tx,
            path,
            follows,
            creates ? Mode.EXCLUSIVE : Mode.SHARED,
            writes ? Mode.EXCLUSIVE : Mode.SHARED);
    if (mustBeNew || (creates && place.inode() == null)) {
      return tx.open(place.path(), NameRules.create(tx, place, FileKind.FILE, mode), flags);
    }
    Inode file = place.existing();
    if (file.kind == FileKind.SYMLINK || (file.isDirectory() && writes)) {
      throw (file.isDirectory() ? Reason.IS_DIRECTORY : Reason.LOOP).at(path);
    } else if (file.kind.isSpecial()) {
      throw Reason.INVALID.at(path, "a FIFO, socket or device has no stored bytes");
    }
    tx.require(
        file, (writes ? Inode.WRITE : 0) | (flags.contains(OpenFlag.READ) ? Inode.READ : 0), path);
    if (writes && flags.contains(OpenFlag.TRUNCATE)) {
      resize(tx, file, 0);
    }
    return tx.open(place.path(), file, flags);
  }

  public static int read(Transaction tx, OpenFile open, long position, ByteBuffer into) {
    Inode file = accessed(tx, open, Mode.SHARED, position);
    if (position >= file.size) {
      return into.hasRemaining() ? -1 : 0;
    }
    long end = Math.min(file.size, position + Math.min(into.remaining(), MAX_BYTES));
    readAhead(tx, open, position, end, file.size);
    for (long at = position; at < end; at = nextBlock(at)) {
      Page page = tx.page(Layout.data(open.inode, at));
      int from = (int) (at % Blocks.SIZE);
      int count = (int) (Math.min(end, nextBlock(at)) - at);
      tx.onCommit(() -> page.read(from, count, into));
    }
    open.nextRead = end;
    return (int) (end - position);
  }

  /** The blocks of one read come together. A sequential reader gets ever more, in batches. */
  private static void readAhead(Transaction tx, OpenFile open, long position, long end, long size) {
    if (position != open.nextRead) {
      open.sequentialFrom = position;
      open.readAhead = position;
    }
    long window = Math.min(tx.readAheadBytes(), 2 * (position - open.sequentialFrom));
    if (open.readAhead < end + window / 2) {
      for (long at = Math.max(position, open.readAhead);
          at < Math.min(size, end + window);
          at = nextBlock(at)) {
        tx.prefetch(Layout.data(open.inode, at));
      }
      open.readAhead = end + window;
    }
  }

  /** Returns where the written bytes end. */
  public static long write(Transaction tx, OpenFile open, long position, ByteBuffer source) {
    Inode file = accessed(tx, open, Mode.EXCLUSIVE, position);
    long end = position + Math.min(source.remaining(), MAX_BYTES);
    if (end == position) {
      return end;
    }
    requireFit(open, end);
    tx.writer().requireSpace(open.path);
    for (long at = position; at < end; at = nextBlock(at)) {
      long block = Layout.data(open.inode, at);
      int from = (int) (at % Blocks.SIZE);
      int count = (int) (Math.min(end, nextBlock(at)) - at);
      boolean replacesAll = from == 0 && (count == Blocks.SIZE || end >= file.size);
      boolean fillsUp = at >= Blocks.SIZE && at == file.size;
      tx.write(
          block,
          replacesAll ? Page.hole() : tx.page(block),
          page -> page.write(from, count, source, fillsUp));
    }
    Holes before = file.holes.with(Holes.blockFrom(file.size), Holes.blockAt(position));
    modify(
        tx,
        file,
        Math.max(file.size, end),
        before.without(Holes.blockAt(position), Holes.blockFrom(end)));
    return end;
  }

  public static long append(Transaction tx, OpenFile open, ByteBuffer source) {
    return write(tx, open, tx.inode(open, Mode.EXCLUSIVE).size, source);
  }

  public static void resize(Transaction tx, OpenFile open, long size, boolean mayGrow) {
    Inode file = accessed(tx, open, Mode.EXCLUSIVE, size);
    if (mayGrow || size < file.size) {
      requireFit(open, size);
      resize(tx, file, size);
    }
  }

  public static void resize(Transaction tx, Inode file, long size) {
    if (size < file.size) {
      tx.truncate(file, size);
    }
    int was = Holes.blockFrom(file.size);
    int is = Holes.blockFrom(size);
    modify(tx, file, size, is < was ? file.holes.without(is, was) : file.holes.with(was, is));
  }

  private static void modify(Transaction tx, Inode file, long size, Holes holes) {
    Inode edited = tx.edit(file);
    edited.size = size;
    edited.holes = holes;
    edited.xattrs = edited.xattrs.withoutCapabilities();
    edited.touch(tx.now());
  }

  public static boolean tryLock(Transaction tx, OpenFile open, long from, long to, boolean shared) {
    Inode file = tx.inode(open, Mode.SHARED);
    if (from < 0 || to <= from) {
      throw Reason.INVALID.at(open.path, "no range of bytes");
    } else if (shared && tx.isReadOnly()) {
      return true; // nobody can have an exclusive one
    }
    LiveMount mount = tx.writer();
    List<Inode.Range> held =
        file.ranges.stream().filter(range -> !mount.isOver(range.lease())).toList();
    if (held.stream()
        .anyMatch(range -> range.from() < to && from < range.to() && !(shared && range.shared()))) {
      return false;
    } else if (held.size() >= MAX_RANGES) {
      throw Reason.NO_LOCKS.at(open.path);
    }
    tx.edit(file).ranges =
        Stream.concat(
                held.stream(),
                Stream.of(new Inode.Range(mount.lease(), open.number, from, to, shared)))
            .toList();
    open.hasLocked = true;
    return true;
  }

  public static void unlock(Transaction tx, OpenFile open, long from, long to) {
    if (open.hasLocked) {
      Inode file = tx.edit(tx.inode(open, Mode.EXCLUSIVE));
      long lease = tx.writer().lease();
      file.ranges =
          file.ranges.stream()
              .filter(
                  range ->
                      range.lease() != lease
                          || range.holder() != open.number
                          || range.from() < from
                          || range.to() > to)
              .toList();
    }
  }

  static Inode accessed(Transaction tx, OpenFile open, Mode intent, long position) {
    Inode file = tx.inode(open, intent);
    if (file.isDirectory()) {
      throw Reason.IS_DIRECTORY.at(open.path);
    } else if (intent == Mode.SHARED ? !open.reads : !open.writes) {
      throw Reason.DENIED.at(open.path, "it was not opened for that");
    } else if (position < 0) {
      throw Reason.INVALID.at(open.path, "a position is 0 or more");
    }
    return file;
  }

  public static void requireFit(OpenFile open, long end) {
    if (end < 0 || end > Layout.MAX_FILE_BYTES) {
      throw Reason.TOO_LARGE.at(open.path);
    }
  }

  public static long nextBlock(long at) {
    return (at / Blocks.SIZE + 1) * Blocks.SIZE;
  }
}
