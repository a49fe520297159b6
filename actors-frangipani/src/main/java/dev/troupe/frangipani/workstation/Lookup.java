package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.DirectoryEntry;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Where a path leads. The transaction has the lock of every directory on the way, so no rename can
 * come between the steps.
 *
 * @param path as it was given; for a confined user resolved, so that a handle can be checked later
 * @param directories from the root to the one that has the name; none for the root itself
 * @param confinement null unless the operation is a confined user's
 * @param inode null if the last name is not there
 * @param endsInSlash the path does, or the target of its last link. It then names only a directory
 *     (POSIX, "Pathname Resolution")
 */
public record Lookup(
    String path,
    List<Inode> directories,
    String name,
    Inode inode,
    boolean endsInSlash,
    boolean privileged,
    Confinement confinement) {
  static final int MAX_PATH = 4096;
  private static final int MAX_LINKS = 40;

  /** For an operation on the file; {@code intent} is the lock that it will need. */
  public static Lookup ofFile(Transaction tx, String path, boolean follow, Mode intent) {
    return of(tx, path, follow || path.endsWith("/"), Mode.SHARED, intent);
  }

  /** For an operation on the name. */
  public static Lookup ofName(Transaction tx, String path, Mode intent) {
    return of(tx, path, false, Mode.EXCLUSIVE, intent);
  }

  static Lookup of(Transaction tx, String path, boolean follow, Mode parentIntent, Mode intent) {
    Deque<String> names = new ArrayDeque<>();
    push(names, path, path);
    IntFunction<Mode> intents = left -> left == 0 ? intent : left == 1 ? parentIntent : Mode.SHARED;
    List<Inode> directories = new ArrayList<>();
    Inode root =
        tx.inode(
            new DirectoryEntry("/", Layout.ROOT, FileKind.DIRECTORY), intents.apply(names.size()));
    Inode at = root;
    String name = ".";
    Confinement confinement = tx.confinement();
    String resolved = "";
    boolean endsInSlash = path.endsWith("/");
    for (int links = 0; !names.isEmpty(); ) {
      name = names.pop();
      requireSearchable(tx, at, path);
      if (name.equals("..")) {
        at = directories.isEmpty() ? root : directories.remove(directories.size() - 1);
        resolved = resolved.substring(0, Math.max(0, resolved.lastIndexOf('/')));
      } else if (!name.equals(".")) {
        String next = confinement == null ? "" : confinement.enter(resolved, name, path);
        DirectoryEntry entry = Directory.find(tx, at, name);
        Inode child = entry == null ? null : tx.inode(entry, intents.apply(names.size()));
        if (child == null || child.kind != FileKind.SYMLINK || (names.isEmpty() && !follow)) {
          directories.add(at);
          at = child;
          resolved = next;
        } else if (++links > MAX_LINKS) {
          throw Reason.LOOP.at(path);
        } else {
          endsInSlash |= names.isEmpty() && child.target.endsWith("/");
          push(names, child.target, path);
          if (child.target.startsWith("/")) {
            directories.clear();
            resolved = "";
            at = root;
          }
        }
      }
    }
    String known = path;
    if (confinement != null) {
      known = resolved.isEmpty() ? "/" : resolved;
      confinement.require(
          known, at, parentIntent == Mode.EXCLUSIVE || intent == Mode.EXCLUSIVE, path);
    }
    return new Lookup(known, directories, name, at, endsInSlash, tx.isPrivileged(), confinement);
  }

  /** One step, for a kernel, which walks paths and checks permissions itself. */
  public static Lookup in(Transaction tx, Inode directory, String name, Mode intent) {
    if (!directory.isDirectory()) {
      throw Reason.NOT_DIRECTORY.at(name);
    } else if (directory.links == 0) {
      throw Reason.NOT_FOUND.at(name);
    } else if (NameBytes.isTooLong(name)) {
      throw Reason.NAME_TOO_LONG.at(name);
    } else if (name.isEmpty() || name.contains("/")) {
      throw Reason.INVALID.at(name);
    }
    DirectoryEntry entry = Directory.find(tx, directory, name);
    Inode child = entry == null ? null : tx.inode(entry, intent);
    return new Lookup(name, List.of(directory), name, child, false, true, null);
  }

  private static void requireSearchable(Transaction tx, Inode directory, String path) {
    if (directory == null || !directory.isDirectory()) {
      throw (directory == null ? Reason.NOT_FOUND : Reason.NOT_DIRECTORY).at(path);
    }
    tx.require(directory, Inode.SEARCH, path);
  }

  private static void push(Deque<String> names, String more, String path) {
    for (int end = more.length(); end > 0; ) {
      int slash = more.lastIndexOf('/', end - 1);
      String name = more.substring(slash + 1, end);
      if (more.length() > MAX_PATH || NameBytes.isTooLong(name)) {
        throw Reason.NAME_TOO_LONG.at(path);
      } else if (!name.isEmpty()) {
        names.push(name);
      }
      end = slash;
    }
  }

  public Inode existing() {
    if (inode == null) {
      throw Reason.NOT_FOUND.at(path);
    }
    requireFits(inode.kind, Reason.NOT_DIRECTORY);
    return inode;
  }

  /** That a file of this kind may have the name. */
  void requireFits(FileKind kind, Reason otherwise) {
    if (endsInSlash && kind != FileKind.DIRECTORY) {
      throw otherwise.at(path);
    }
  }

  public Lookup absent() {
    if (inode != null) {
      throw Reason.EXISTS.at(path);
    }
    return this;
  }

  /** The directory, to change the name in it. */
  public Inode parent() {
    if (directories.isEmpty() || name.equals(".") || name.equals("..")) {
      throw Reason.INVALID.at(path, "the path does not end in a name");
    } else if (name.indexOf('\0') >= 0 || !NameBytes.isCanonical(name)) {
      throw Reason.INVALID.at(
          path, "a name has no NUL, and a lone surrogate only for a byte that is not UTF-8");
    }
    Inode parent = directories.get(directories.size() - 1);
    if (confinement != null) {
      confinement.ownership().require(parent, Inode.WRITE, path);
      if (inode != null) {
        confinement.ownership().requireRemoval(parent, inode, path);
      }
    } else if (!privileged) {
      parent.require(Inode.WRITE, path);
    }
    return parent;
  }
}
