package dev.troupe.frangipani.nio;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.troupe.frangipani.Attributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The views basic, owner and posix of one file. */
record InodeView(String name, FrangipaniPath path, boolean followLink)
    implements PosixFileAttributeView {
  private static final int CALLERS = 8;

  static final Map<Class<?>, String> NAMES =
      Map.of(
          BasicFileAttributeView.class,
          "basic",
          FileOwnerAttributeView.class,
          "owner",
          PosixFileAttributeView.class,
          "posix");

  static InodeView of(String name, Path path, LinkOption... options) {
    return new InodeView(
        name, FrangipaniPath.from(path), !List.of(options).contains(NOFOLLOW_LINKS));
  }

  @Override
  public InodeAttributes readAttributes() throws IOException {
    return new InodeAttributes(path.stat(followLink));
  }

  @Override
  public void setTimes(FileTime modified, FileTime accessed, FileTime created) throws IOException {
    set(Attributes.ofTimes(instant(modified), instant(accessed), instant(created)));
    if (created != null && endsAMoveFromElsewhere()) {
      path.call(client -> client.sync()); // else a crash could leave neither
    }
  }

  /**
   * The JDK moves a file between providers by itself. Setting the copy's times is its last call to
   * this one before it deletes the source.
   */
  private static boolean endsAMoveFromElsewhere() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .limit(CALLERS)
                    .anyMatch(
                        frame ->
                            frame.getClassName().equals(Files.class.getName())
                                && frame.getMethodName().equals("move")));
  }

  @Override
  public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
    set(Attributes.ofMode(Permissions.toMode(permissions)));
  }

  @Override
  public UserPrincipal getOwner() throws IOException {
    return readAttributes().owner();
  }

  @Override
  public void setOwner(UserPrincipal owner) throws IOException {
    set(Attributes.ofOwner(Principals.id(owner.getName()), null));
  }

  @Override
  public void setGroup(GroupPrincipal group) throws IOException {
    set(Attributes.ofOwner(null, Principals.id(group.getName())));
  }

  void set(Attributes attributes) throws IOException {
    path.call(client -> client.setAttributes(path.absolute(), followLink, attributes));
  }

  private static Instant instant(FileTime time) {
    return time == null ? null : time.toInstant();
  }
}
