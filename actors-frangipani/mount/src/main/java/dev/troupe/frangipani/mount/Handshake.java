package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniClient;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Agrees with the kernel on the protocol's version and features. */
final class Handshake {
  private static final int MAJOR = 7;
  private static final int MINOR = 39;

  /** Linux 4.2; from there on the structures have their present sizes. */
  private static final int MIN_MINOR = 23;

  private static final int POSIX_LOCKS = 1 << 1;
  private static final int ATOMIC_O_TRUNC = 1 << 3;
  private static final int BIG_WRITES = 1 << 5;
  private static final int FLOCK_LOCKS = 1 << 10;
  private static final int AUTO_INVAL_DATA = 1 << 12;
  private static final int PARALLEL_DIROPS = 1 << 18;
  private static final int MAX_PAGES = 1 << 22;
  private static final int HANDLE_KILLPRIV_V2 = 1 << 28;
  private static final int INIT_EXT = 1 << 30;

  /** In the second word of flags. */
  private static final int DIRECT_IO_ALLOW_MMAP = 1 << 4;

  private static final int WANTED =
      ATOMIC_O_TRUNC
          | BIG_WRITES
          | AUTO_INVAL_DATA
          | PARALLEL_DIROPS
          | MAX_PAGES
          | HANDLE_KILLPRIV_V2
          | INIT_EXT;
  private static final short MAX_BACKGROUND = 64;
  private static final short PAGES = FrangipaniClient.MOST_BYTES / 4096;

  private Handshake() {}

  /** A snapshot can store no locks, so there the kernel keeps them. */
  static ByteBuffer answer(Request init, boolean snapshot, Consumer<String> log) {
    if (init.int32() != MAJOR || init.int32() < MIN_MINOR) {
      throw init.refusal(Errno.EPROTO, "a mount needs Linux 4.2 or newer");
    }
    int readAhead = init.int32();
    int flags = init.int32() & (snapshot ? WANTED : WANTED | POSIX_LOCKS | FLOCK_LOCKS);
    int moreFlags = Request.has(flags, INIT_EXT) ? init.int32() & DIRECT_IO_ALLOW_MMAP : 0;
    if (moreFlags == 0) {
      log.accept("shared mappings will fail with ENODEV: they need Linux 6.6 or newer");
    }
    ByteBuffer out = Replies.message(64);
    out.putInt(MAJOR).putInt(MINOR).putInt(readAhead).putInt(flags);
    out.putShort(MAX_BACKGROUND).putShort(MAX_BACKGROUND);
    out.putInt(FrangipaniClient.MOST_BYTES).putInt(1); // times keep their nanoseconds
    out.putShort(PAGES).putShort((short) 0).putInt(moreFlags);
    return out.position(out.limit());
  }
}
