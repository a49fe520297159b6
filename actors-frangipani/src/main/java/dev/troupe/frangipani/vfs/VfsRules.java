package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.Listing;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.Directory;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.Lookup;
import dev.troupe.frangipani.workstation.NameRules;
import dev.troupe.frangipani.workstation.NodeId;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** POSIX rules beyond {@link NameRules} and {@link FileRules}. */
final class VfsRules {
  private static final int SET_UID = 04000;
  private static final int SET_GID = 02000;
  private static final int GROUP_EXECUTE = 010;
  private static final int TIE_BITS = 30;

  /** The offsets 1 and 2 are those of "." and "..". */
  private static final long FIRST_OFFSET = 3;

  private static final long LAST_OFFSET = FIRST_OFFSET + (1L << (Integer.SIZE + TIE_BITS));

  private VfsRules() {}

  /** For an operation on the name; {@code intent} is the lock that its file will need. */
  static Lookup place(Transaction tx, long parent, String name, Mode intent) {
    return Lookup.in(tx, NodeId.resolve(tx, parent, Mode.EXCLUSIVE), name, intent);
  }

  static Inode create(Transaction tx, Lookup place, FileKind kind, int mode, Vfs.User user) {
    Inode made = NameRules.create(tx, place, kind, mode);
    Inode parent = place.parent();
    boolean inherits = (parent.mode & SET_GID) != 0;
    // The version of a file that is lost with its lease comes again, while the kernel knows it.
    made.generation += tx.writer().lease() << 40;
    made.uid = user.uid();
    made.gid = inherits ? parent.gid : user.gid();
    made.mode |= inherits && made.isDirectory() ? SET_GID : 0;
    return made;
  }

  /**
   * Another workstation has made the file since the kernel's lookup, so the kernel has checked
   * nothing. In doubt it has to begin again.
   */
  static Inode openedInstead(Lookup place, Vfs.User user) {
    Inode file = place.inode();
    int needed = user.uid() == file.uid ? 0600 : user.gid() == file.gid ? 0060 : 0066;
    boolean permitted = user.uid() == 0 || (file.mode & needed) == needed;
    if (file.kind != FileKind.FILE || !permitted || (file.mode & (SET_UID | SET_GID)) != 0) {
      throw Errno.ESTALE.at(place.name(), "another workstation has just made it");
    }
    return file;
  }

  /**
   * Mappings stay coherent, but programs that share memory also wait and wake in it, which works
   * only within one kernel.
   */
  static void requireNotMapped(Transaction tx, Inode file) {
    if (LockOwners.isMappedElsewhere(tx, file)) {
      throw Errno.EBUSY.at(
          "inode " + file.number(),
          "a program on another mount writes it through a mapping; end that one, or only read");
    }
  }

  static Inode link(Transaction tx, Lookup place, Inode file) {
    if (file.isDirectory()) {
      throw Errno.EPERM.at(place.name(), "a directory has one name");
    } else if (file.links == 0) {
      throw Reason.NOT_FOUND.at(place.name());
    }
    NameRules.link(tx, place, file);
    return tx.edit(file);
  }

  static void remove(Transaction tx, Lookup place, boolean directory) {
    if (place.existing().isDirectory() != directory) {
      throw (directory ? Reason.NOT_DIRECTORY : Reason.IS_DIRECTORY).at(place.name());
    }
    NameRules.unlink(tx, place);
  }

  static void truncate(Transaction tx, Inode file, long size) {
    if (file.kind != FileKind.FILE || size < 0) {
      throw (file.isDirectory() ? Reason.IS_DIRECTORY : Reason.INVALID).at("truncate");
    } else if (size > Layout.MAX_FILE_BYTES) {
      throw Reason.TOO_LARGE.at("truncate");
    }
    FileRules.resize(tx, file, size);
  }

  /** The bits that a write or a change of the owner takes from this file. */
  static int privileges(Inode file) {
    return file.mode & ((file.mode & GROUP_EXECUTE) == 0 ? SET_UID : SET_UID | SET_GID);
  }

  /**
   * Some entries after an offset; none at the end. An offset derives from its name, so it stays
   * valid while the directory changes.
   */
  static List<Vfs.Listed> list(Transaction tx, Inode directory, long parent, long offset) {
    if (!directory.isDirectory()) {
      throw Reason.NOT_DIRECTORY.at("list");
    }
    List<Vfs.Listed> found = new ArrayList<>();
    found.add(new Vfs.Listed(new DirectoryEntry(".", directory.number(), FileKind.DIRECTORY), 1));
    found.add(new Vfs.Listed(new DirectoryEntry("..", parent, FileKind.DIRECTORY), 2));
    OptionalLong cursor = OptionalLong.of(Math.max(0, offset - FIRST_OFFSET) >> TIE_BITS);
    do {
      Listing page = Directory.list(tx, directory, cursor.getAsLong());
      page.entries().forEach(entry -> found.add(new Vfs.Listed(entry, offsetOf(entry.name()))));
      found.removeIf(listed -> listed.offset() <= offset);
      cursor = page.next();
    } while (found.isEmpty() && cursor.isPresent());
    found.sort(Comparator.comparingLong(Vfs.Listed::offset));
    if (cursor.isEmpty() && !found.isEmpty()) {
      found.add(new Vfs.Listed(found.remove(found.size() - 1).entry(), LAST_OFFSET));
    }
    return found;
  }

  private static long offsetOf(String name) {
    return FIRST_OFFSET
        + (Directory.cursorOf(name) << TIE_BITS)
        + Math.floorMod(name.hashCode(), 1 << TIE_BITS);
  }
}
