package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.Listing;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.net.users.Login;

/**
 * Keeps an operation within a user's folders. It checks resolved paths inside the transaction, so
 * neither a link nor a concurrent rename leads out of them.
 */
public record Confinement(Login user, Ownership ownership) {
  private static final String SYSTEM = "frangipani";

  /** The directories on the way to the user's folders are visible, and show only that way. */
  private boolean shows(String path) {
    return user.maySee(SYSTEM, path);
  }

  /** The path of a directory's entry. A hidden one is refused whether or not it exists. */
  String enter(String directory, String name, String subject) {
    String path = directory + "/" + name;
    requireShown(path, subject);
    return path;
  }

  private void requireShown(String path, String subject) {
    if (!shows(path)) {
      throw denied("read", subject);
    }
  }

  /** The inode is null if the path has none. */
  void require(String path, Inode inode, boolean changes, String subject) {
    requireShown(path, subject);
    if (changes && !user.mayWrite(SYSTEM, path)) {
      throw denied("write", subject);
    } else if (inode != null && !inode.isDirectory() && !user.mayRead(SYSTEM, path)) {
      throw denied("read", subject);
    }
  }

  Listing filter(String directory, Listing all) {
    return new Listing(
        all.entries().stream().filter(entry -> shows(directory + "/" + entry.name())).toList(),
        all.next());
  }

  private FrangipaniException denied(String what, String subject) {
    return Reason.DENIED.at(subject, user.name() + " may not " + what + " there");
  }
}
