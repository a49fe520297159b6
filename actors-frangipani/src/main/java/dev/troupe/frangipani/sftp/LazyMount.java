package dev.troupe.frangipani.sftp;

import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.apache.sshd.common.file.FileSystemFactory;
import org.apache.sshd.common.session.SessionContext;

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

  @Override
  public Path getUserHomeDir(SessionContext session) {
    return createFileSystem(session).getPath("/");
  }
}
