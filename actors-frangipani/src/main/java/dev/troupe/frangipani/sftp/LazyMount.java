package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.net.users.Right;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.sshd.common.file.FileSystemFactory;
import org.apache.sshd.common.session.SessionContext;
import org.slf4j.LoggerFactory;

/**
 * The one file system of all sessions, mounted when the first needs it, and again if its
 * workstation has stopped.
 */
final class LazyMount implements FileSystemFactory {
  private final Supplier<FrangipaniFileSystem> mount;
  private FrangipaniFileSystem files;

  LazyMount(Supplier<FrangipaniFileSystem> mount) {
    this.mount = mount;
  }

  private synchronized FrangipaniFileSystem get() {
    if (files == null || !files.client().isMounted()) {
      files = mount.get();
    }
    return files;
  }

  @Override
  public FrangipaniFileSystem createFileSystem(SessionContext session) {
    FrangipaniFileSystem all = get();
    return Logins.user(session).map(all::confinedTo).orElse(all);
  }

  /** A user's first folder, preferably one to write. That one is made, with those above it. */
  @Override
  public Path getUserHomeDir(SessionContext session) {
    FrangipaniFileSystem files = createFileSystem(session);
    Optional<Right> first =
        Logins.user(session).flatMap(user -> user.rightsTo("frangipani").stream().findFirst());
    Path home = files.getPath(first.map(Right::folder).orElse("/"));
    try {
      if (first.filter(Right::write).isPresent() && Files.notExists(home)) {
        Files.createDirectories(get().getPath(first.get().folder()));
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(LazyMount.class).warn("cannot make {}: {}", home, e.toString());
    }
    return first.isEmpty() || Files.isDirectory(home) ? home : files.getPath("/");
  }
}
