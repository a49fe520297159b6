package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.DirectoryHandle;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.Listing;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.layout.Bucket;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.util.ByteString;

/** The operations on names and attributes, each as if it were alone with the disk. */
public final class NameRules {
  private NameRules() {}

  public static Inode create(Transaction tx, Lookup place, FileKind kind, int mode) {
    place
        .absent()
        .requireFits(kind, kind == FileKind.FILE ? Reason.IS_DIRECTORY : Reason.NOT_FOUND);
    Inode parent = tx.edit(place.parent());
    tx.writer().requireSpace(place.path());
    Inode made = tx.writer().allocator().allocate(tx, place.path());
    made.begin(kind, tx.version(), mode, tx.now());
    if (tx.confinement() != null) {
      tx.confinement().ownership().made(parent, made);
    }
    if (made.isDirectory()) {
      tx.put(new Bucket(Layout.bucket(made.number(), 0)));
    }
    Directory.add(tx, parent, place.name(), made);
    return made;
  }

  public static void mkdir(Transaction tx, String path, int mode) {
    create(tx, Lookup.ofName(tx, path, Mode.SHARED), FileKind.DIRECTORY, mode);
  }

  public static void mknod(Transaction tx, String path, FileKind kind, int mode, int device) {
    if (!kind.isSpecial()) {
      throw Reason.INVALID.at(path, "that is no FIFO, socket or device");
    }
    create(tx, Lookup.ofName(tx, path, Mode.SHARED), kind, mode).device = device;
  }

  public static void symlink(Transaction tx, String path, String target) {
    requireTarget(target);
    pointTo(create(tx, Lookup.ofName(tx, path, Mode.SHARED), FileKind.SYMLINK, 0777), target);
  }

  public static void requireTarget(String target) {
    if (target.isEmpty() || target.length() > Lookup.MAX_PATH) {
      throw (target.isEmpty() ? Reason.NOT_FOUND : Reason.NAME_TOO_LONG).at(target);
    }
  }

  public static void pointTo(Inode link, String target) {
    link.target = target;
    link.size = NameBytes.encode(target).length;
  }

  public static String readLink(Transaction tx, String path) {
    Inode link = Lookup.ofFile(tx, path, false, Mode.SHARED).existing();
    if (link.kind != FileKind.SYMLINK) {
      throw Reason.NOT_LINK.at(path);
    }
    return link.target;
  }

  public static void link(Transaction tx, String path, String existing) {
    Inode file = Lookup.ofFile(tx, existing, false, Mode.EXCLUSIVE).existing();
    if (file.isDirectory()) {
      throw Reason.IS_DIRECTORY.at(existing);
    }
    link(tx, Lookup.ofName(tx, path, Mode.SHARED), file);
  }

  public static void link(Transaction tx, Lookup place, Inode file) {
    place.absent().requireFits(file.kind, Reason.NOT_FOUND);
    tx.writer().requireSpace(place.path());
    Directory.add(tx, place.parent(), place.name(), file);
    changed(tx, file).links++;
  }

  public static void delete(Transaction tx, String path) {
    unlink(tx, Lookup.ofName(tx, path, Mode.EXCLUSIVE));
  }

  public static void unlink(Transaction tx, Lookup place) {
    Inode victim = place.existing();
    Inode parent = place.parent();
    if (victim.isDirectory() && victim.size > 0) {
      throw Reason.NOT_EMPTY.at(place.path());
    }
    Directory.remove(tx, parent, place.name());
    if (--changed(tx, victim).links == 0) {
      tx.writer().orphans().freeOrKeep(tx, victim);
    }
  }

  public static void rename(Transaction tx, String from, String to, boolean replace) {
    Lookup source = Lookup.ofName(tx, from, Mode.EXCLUSIVE);
    source.existing();
    rename(tx, source, Lookup.ofName(tx, to, Mode.EXCLUSIVE), replace);
  }

  public static void rename(Transaction tx, Lookup source, Lookup target, boolean replace) {
    Inode moved = source.existing();
    String to = target.path();
    target.requireFits(moved.kind, Reason.NOT_DIRECTORY);
    if (moved.equals(target.inode())) {
      return;
    } else if (target.directories().contains(moved)) {
      throw Reason.INVALID.at(to, "a directory cannot move into itself");
    } else if (target.inode() != null) {
      if (!replace) {
        throw Reason.EXISTS.at(to);
      } else if (moved.isDirectory() != target.inode().isDirectory()) {
        throw (moved.isDirectory() ? Reason.NOT_DIRECTORY : Reason.IS_DIRECTORY).at(to);
      }
      unlink(tx, target);
    }
    if (moved.isDirectory() && source.parent().block != target.parent().block) {
      tx.relyOnAllRead(); // else two moves could form a cycle
    }
    Directory.remove(tx, source.parent(), source.name());
    Directory.add(tx, target.parent(), target.name(), changed(tx, moved));
  }

  public static DirectoryHandle openDirectory(Transaction tx, String path) {
    Lookup place = Lookup.ofFile(tx, path, true, Mode.SHARED);
    Inode directory = place.existing();
    if (!directory.isDirectory()) {
      throw Reason.NOT_DIRECTORY.at(path);
    }
    tx.require(directory, Inode.READ, path);
    return new DirectoryHandle(place.path(), directory);
  }

  public static Listing list(Transaction tx, DirectoryHandle handle, long cursor) {
    if (cursor < 0) {
      throw Reason.INVALID.at(handle.path);
    }
    return unlessDeleted(tx, handle)
        .map(directory -> Directory.list(tx, directory, cursor))
        .map(all -> tx.confinement() == null ? all : tx.confinement().filter(handle.path, all))
        .orElseGet(() -> new Listing(List.of(), OptionalLong.empty()));
  }

  public static FileStatus stat(Transaction tx, DirectoryHandle handle, String name) {
    String path = handle.path + "/" + name;
    Inode directory = unlessDeleted(tx, handle).orElseThrow(() -> Reason.NOT_FOUND.at(path));
    tx.require(directory, Inode.SEARCH, path);
    DirectoryEntry entry = Directory.find(tx, directory, name);
    if (entry == null) {
      throw Reason.NOT_FOUND.at(path);
    }
    return tx.status(tx.inode(entry, Mode.SHARED));
  }

  private static Optional<Inode> unlessDeleted(Transaction tx, DirectoryHandle handle) {
    return Optional.of(tx.inode(handle.inode, Mode.SHARED))
        .filter(inode -> inode.isDirectory() && inode.generation == handle.generation);
  }

  public static void set(Transaction tx, Inode inode, Attributes asked) {
    Attributes wanted = tx.permitted(inode, asked);
    Inode edited = changed(tx, inode);
    edited.mode = Objects.requireNonNullElse(wanted.mode(), inode.mode) & 07777;
    edited.uid = Objects.requireNonNullElse(wanted.uid(), inode.uid);
    edited.gid = Objects.requireNonNullElse(wanted.gid(), inode.gid);
    edited.modified = Objects.requireNonNullElse(wanted.modified(), inode.modified);
    edited.accessed = Objects.requireNonNullElse(wanted.accessed(), inode.accessed);
    edited.created = Objects.requireNonNullElse(wanted.created(), inode.created);
    if (!inode.isDirectory() && (wanted.uid() != null || wanted.gid() != null)) {
      edited.xattrs = edited.xattrs.withoutCapabilities();
    }
  }

  public static void setXattr(Transaction tx, Inode inode, String name, ByteString value) {
    tx.writer().requireSpace(name);
    Inode edited = changed(tx, inode);
    edited.xattrs = edited.xattrs.with(name, value);
  }

  public static void removeXattr(Transaction tx, Inode inode, String name) {
    Inode edited = changed(tx, inode);
    edited.xattrs = edited.xattrs.without(name);
  }

  private static Inode changed(Transaction tx, Inode inode) {
    Inode edited = tx.edit(inode);
    edited.changed = tx.now();
    return edited;
  }
}
