package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FileStatus;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;

/** One {@code stat} in the JDK's words. */
record InodeAttributes(FileStatus status) implements PosixFileAttributes {
  /** The same on all workstations, and never that of a later file. */
  record Key(long inode, long generation) {
    static Key of(FileStatus status) {
      return new Key(status.inode(), status.generation());
    }
  }

  /** With the kind of file, as {@code st_mode}. */
  int mode() {
    return status.mode() | status.kind().type();
  }

  @Override
  public FileTime lastModifiedTime() {
    return FileTime.from(status.modified());
  }

  @Override
  public FileTime lastAccessTime() {
    return FileTime.from(status.accessed());
  }

  @Override
  public FileTime creationTime() {
    return FileTime.from(status.created());
  }

  @Override
  public boolean isRegularFile() {
    return status.kind() == FileKind.FILE;
  }

  @Override
  public boolean isDirectory() {
    return status.kind() == FileKind.DIRECTORY;
  }

  @Override
  public boolean isSymbolicLink() {
    return status.kind() == FileKind.SYMLINK;
  }

  @Override
  public boolean isOther() {
    return status.kind().isSpecial();
  }

  @Override
  public long size() {
    return status.size();
  }

  @Override
  public Object fileKey() {
    return Key.of(status);
  }

  @Override
  public UserPrincipal owner() {
    return new Principals.User(status.uid());
  }

  @Override
  public GroupPrincipal group() {
    return new Principals.Group(status.gid());
  }

  @Override
  public Set<PosixFilePermission> permissions() {
    return Permissions.of(status.mode());
  }
}
