package dev.troupe.frangipani.workstation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.net.Hashes;
import dev.troupe.net.users.Login;
import java.nio.ByteBuffer;

/**
 * Holds one of the cluster's users to the owners and modes of files. She is in no group, and an
 * administrator counts as every file's owner.
 *
 * <p>Workstations make files for user 0. Such a file is <i>shared</i> while all may read it: nobody
 * has closed it, so each user counts as its owner, and makes it her own by giving it a mode.
 *
 * @param uid follows from the user's id, and lies above those that machines give to accounts
 */
public record Ownership(Login user, int uid) {
  private static final int STICKY = 01000;
  private static final int FIRST_UID = 1 << 30;

  public static Ownership of(Login user) {
    byte[] hash = Hashes.named("SHA-256").digest(user.id().getBytes(UTF_8));
    return new Ownership(
        user, FIRST_UID + Math.floorMod(ByteBuffer.wrap(hash).getInt(), FIRST_UID));
  }

  /** The permission has the owner's bits. */
  void require(Inode inode, int permission, String path) {
    int wanted = owns(inode) ? permission : permission >> 6;
    if ((inode.mode & wanted) != wanted) {
      throw Reason.DENIED.at(path, "the mode keeps " + user.name() + " out");
    }
  }

  /** For taking a name away. */
  void requireRemoval(Inode directory, Inode inode, String path) {
    if ((directory.mode & STICKY) != 0 && !owns(directory) && inode.uid != uid && !user.isAdmin()) {
      throw notOwner(path);
    }
  }

  /** Clients send the usual modes unasked, so those leave a file in a shared directory shared. */
  void made(Inode directory, Inode inode) {
    int usual = inode.isDirectory() ? 0755 : 0644;
    if (!user.isAdmin()
        && (!isShared(directory) || (inode.mode != usual && inode.kind != FileKind.SYMLINK))) {
      inode.uid = uid;
    }
  }

  /** The change as it is to be made. */
  Attributes permitted(Inode inode, Attributes wanted, String path) {
    if (user.isAdmin()) {
      return wanted;
    } else if (wanted.uid() != null && wanted.uid() != shownUid(inode)) {
      throw Reason.DENIED.at(path, "only an administrator gives a file away");
    } else if (!owns(inode) && (wanted.mode() != null || wanted.gid() != null)) {
      throw notOwner(path);
    } else if (!owns(inode)) {
      require(inode, Inode.WRITE, path);
    }
    Integer owner = wanted.mode() == null ? null : uid;
    return new Attributes(
        wanted.mode(), owner, wanted.gid(), wanted.modified(), wanted.accessed(), wanted.created());
  }

  /** Her own files look like the shared ones, since sshfs maps only one id to its user. */
  int shownUid(Inode inode) {
    return inode.uid == uid ? 0 : inode.uid;
  }

  private boolean owns(Inode inode) {
    return inode.uid == uid || isShared(inode) || user.isAdmin();
  }

  private static boolean isShared(Inode inode) {
    return inode.uid == 0 && (inode.mode & 07004) == 04;
  }

  private FrangipaniException notOwner(String path) {
    return Reason.DENIED.at(path, user.name() + " is not the owner");
  }
}
