package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.vfs.Vfs;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;
import jnr.ffi.annotations.In;
import jnr.ffi.annotations.Out;
import jnr.ffi.types.size_t;
import jnr.ffi.types.ssize_t;

/**
 * A mount's descriptor of {@code /dev/fuse}, and all other native calls. The descriptor stays open
 * until the process ends.
 */
final class FuseDevice {
  private static final int ENODEV = 19;
  private static final int OPERATIONS_BYTES = 128;
  private static final int O_RDWR = 2;
  private static final int O_CLOEXEC = 02000000;
  private static final int O_PATH = 010000000;
  private static final int STDOUT = 1;
  private static final long FUSE_DEV_IOC_CLONE = 0x8004E500L;

  /** Public for the class that jnr-ffi generates. */
  public interface LibFuse {
    int fuse_opt_add_arg(Pointer arguments, String argument);

    Pointer fuse_session_new(
        Pointer arguments, Pointer operations, @size_t long size, Pointer data);

    int fuse_session_mount(Pointer session, String folder);

    int fuse_session_fd(Pointer session);
  }

  /** Public for the class that jnr-ffi generates. */
  public interface LibC {
    @ssize_t
    long read(int descriptor, @Out ByteBuffer into, @size_t long size);

    @ssize_t
    long write(int descriptor, @In ByteBuffer from, @size_t long size);

    int open(String path, int flags);

    int ioctl(int descriptor, @size_t long request, @In int[] argument);

    int dup(int descriptor);

    int dup2(int descriptor, int as);

    int close(int descriptor);

    Pointer opendir(String folder);

    int closedir(Pointer directory);

    int getuid();

    int getgid();
  }

  private static final LibC LIBC = LibraryLoader.create(LibC.class).failImmediately().load("c");

  private final int descriptor;

  private FuseDevice(int descriptor) {
    this.descriptor = descriptor;
  }

  /** libfuse calls {@code fusermount3} for an ordinary account, and prints why it fails. */
  static FuseDevice mount(Path folder, List<String> options) throws IOException {
    LibFuse fuse = library();
    Pointer arguments = Memory.allocateDirect(Runtime.getSystemRuntime(), 3 * Long.BYTES, true);
    Pointer operations = Memory.allocateDirect(Runtime.getSystemRuntime(), OPERATIONS_BYTES, true);
    fuse.fuse_opt_add_arg(arguments, "troupe");
    fuse.fuse_opt_add_arg(arguments, "-o" + String.join(",", options));
    try {
      Pointer session = fuse.fuse_session_new(arguments, operations, OPERATIONS_BYTES, null);
      if (session == null || fuse.fuse_session_mount(session, folder.toString()) != 0) {
        throw new IOException("FUSE has refused to mount " + folder);
      }
      return new FuseDevice(fuse.fuse_session_fd(session));
    } finally {
      // The collector would free their native memory.
      Reference.reachabilityFence(List.of(fuse, arguments, operations));
    }
  }

  private static LibFuse library() throws IOException {
    IOException missing = new IOException("libfuse3 is missing: install the package fuse3");
    for (String name : List.of("libfuse3.so.3", "libfuse3.so.4")) {
      try {
        return LibraryLoader.create(LibFuse.class).failImmediately().load(name);
      } catch (UnsatisfiedLinkError e) {
        missing.addSuppressed(e);
      }
    }
    throw missing;
  }

  /** Keeps a mounted folder busy without opening it; the result ends that. */
  static Runnable hold(Path folder) {
    int held = LIBC.open(folder.toString(), O_PATH | O_CLOEXEC);
    return () -> LIBC.close(held);
  }

  static Vfs.User user() {
    return new Vfs.User(LIBC.getuid(), LIBC.getgid());
  }

  /** Whether the process of a mount is gone. Java tells that only in the locale's words. */
  static boolean isDisconnected(Path folder) {
    Pointer directory = LIBC.opendir(folder.toString());
    if (directory != null) {
      LIBC.closedir(directory);
      return false;
    }
    int errno = errno();
    return errno == Errno.ENOTCONN.number || errno == Errno.ECONNABORTED.number;
  }

  /** Waits for the next message; false once the folder is unmounted. */
  boolean read(ByteBuffer into) throws IOException {
    while (true) {
      long count = LIBC.read(descriptor, into.clear(), into.capacity());
      if (count >= 0) {
        into.limit((int) count);
        return true;
      }
      int errno = errno();
      if (errno == ENODEV) {
        return false;
      } else if (errno != Errno.EINTR.number
          && errno != Errno.ENOENT.number
          && errno != Errno.EAGAIN.number) {
        throw new IOException("reading /dev/fuse has failed with errno " + errno);
      }
    }
  }

  /**
   * The kernel refuses a message whose caller or inode is gone, and fails a call whose reply it
   * cannot take. Neither needs anything more.
   */
  void write(ByteBuffer message) {
    LIBC.write(descriptor, message, message.limit());
  }

  /**
   * Starts a program whose standard output is a second device of this connection. Java passes on
   * only the standard descriptors, so ours is replaced for that moment.
   */
  synchronized Process startWithClone(ProcessBuilder program) throws IOException {
    int output = LIBC.dup(STDOUT);
    int clone = LIBC.open("/dev/fuse", O_RDWR);
    try {
      if (output < 0
          || clone < 0
          || LIBC.ioctl(clone, FUSE_DEV_IOC_CLONE, new int[] {descriptor}) < 0
          || LIBC.dup2(clone, STDOUT) < 0) {
        throw new IOException("cloning /dev/fuse has failed with errno " + errno());
      }
      return program.redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
    } finally {
      LIBC.dup2(output, STDOUT);
      LIBC.close(output);
      LIBC.close(clone);
    }
  }

  private static int errno() {
    return Runtime.getSystemRuntime().getLastError();
  }
}
