package dev.troupe.journal.budget;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Platform;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import org.slf4j.LoggerFactory;

/** The inodes of a file system, of which each file and folder takes one. */
public record Inodes(long total, long free) {

  /** Public for the class that jnr-ffi generates. Java itself has no call that counts inodes. */
  public interface LibC {
    int statvfs(@In byte[] path, @Out long[] fields);
  }

  /** The places of {@code f_files} and {@code f_favail}, with glibc and musl on 64 bits. */
  private static final int TOTAL = 5;

  private static final int FREE = 7;

  /** More than the structure has. */
  private static final int FIELDS = 32;

  private static final Optional<LibC> LIBC = load();

  private static final Charset OF_PATHS =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

  /** Blocks. Empty if the file system has no limit, or does not tell it. */
  public static Optional<Inodes> of(Path folder) {
    long[] fields = new long[FIELDS];
    byte[] path = (folder + "\0").getBytes(OF_PATHS);
    return LIBC.filter(libc -> libc.statvfs(path, fields) == 0)
        .flatMap(libc -> reported(fields[TOTAL], fields[FREE]));
  }

  /** Btrfs reports 0 of 0, CephFS -1 free, and folders shared with a host more than all. */
  static Optional<Inodes> reported(long total, long free) {
    return total > 0 && free >= 0 && free <= total
        ? Optional.of(new Inodes(total, free))
        : Optional.empty();
  }

  /** The usual file systems of macOS and Windows make their inodes as they need them. */
  private static Optional<LibC> load() {
    try {
      Platform platform = Platform.getNativePlatform();
      if (platform.getOS() != Platform.OS.LINUX || !platform.is64Bit()) {
        return Optional.empty();
      }
      return Optional.of(
          LibraryLoader.create(LibC.class)
              .failImmediately()
              .load(platform.getStandardCLibraryName()));
    } catch (LinkageError | RuntimeException e) {
      LoggerFactory.getLogger(Inodes.class)
          .warn(
              "Inodes are not counted, since jnr-ffi did not load. Set -Djava.io.tmpdir to a folder that has room and is not mounted noexec: {}",
              e.toString().lines().findFirst().orElse(""));
      return Optional.empty();
    }
  }
}
