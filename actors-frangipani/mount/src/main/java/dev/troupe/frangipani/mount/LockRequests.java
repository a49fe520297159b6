package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.vfs.ByteLock;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.util.List;

/** Serves {@code fcntl} and {@code flock}. The kernel's ranges include their last byte. */
record LockRequests(Vfs vfs, Replies replies, FileRequests files, Notifications notifications) {
  private static final int LK_FLOCK = 1;

  /** At the indexes F_RDLCK, F_WRLCK and F_UNLCK. */
  private static final List<ByteLock.Type> TYPES =
      List.of(ByteLock.Type.SHARED, ByteLock.Type.EXCLUSIVE, ByteLock.Type.NONE);

  private static final ByteLock FREE = new ByteLock(0, 0, ByteLock.Type.NONE, 0, Long.MAX_VALUE);

  void test(Request in) {
    replies.answer(
        in,
        vfs.testLock(files.of(in.int64()), decode(in)),
        (out, conflict) -> encode(out, conflict.orElse(FREE)));
  }

  void set(Request in) {
    OpenFile file = files.of(in.int64());
    ByteLock lock = decode(in);
    replies.start(
        in,
        vfs.setLock(file, lock, in.opcode() == Opcode.SETLKW),
        (granted, failure) -> {
          if (failure != null || lock.type() == ByteLock.Type.NONE) {
            replies.end(in, failure, out -> {});
          } else if (granted) {
            grantWhenFresh(in);
          } else {
            throw in.refusal(Errno.EAGAIN, "another owner has the lock");
          }
        });
  }

  /**
   * A lock may guard any file, so its holder must find the sizes and pages that the last one has
   * left. It holds the lock even if the cluster is away by now.
   */
  private void grantWhenFresh(Request in) {
    if (vfs.doubtsSizes()) {
      vfs.refreshSizes().start((nothing, failure) -> grantWhenNotified(in));
    } else {
      grantWhenNotified(in);
    }
  }

  private void grantWhenNotified(Request in) {
    var unused =
        notifications.allCarriedOut().thenRun(() -> replies.reply(in, 0, Replies.message(0)));
  }

  private static ByteLock decode(Request in) {
    long owner = in.int64();
    long first = Math.min(in.int64(), Long.MAX_VALUE - 1);
    long last = Math.min(in.int64(), Long.MAX_VALUE - 1);
    int type = in.int32();
    int pid = in.int32();
    if (first < 0 || last < first || type < 0 || type >= TYPES.size()) {
      throw in.refusal(Errno.EINVAL, "no lock on a range of bytes");
    }
    return Request.has(in.int32(), LK_FLOCK)
        ? ByteLock.flock(owner, TYPES.get(type))
        : new ByteLock(owner, pid, TYPES.get(type), first, last + 1);
  }

  private static void encode(ByteBuffer out, ByteLock lock) {
    out.putLong(lock.from()).putLong(lock.to() == Long.MAX_VALUE ? lock.to() : lock.to() - 1);
    out.putInt(TYPES.indexOf(lock.type())).putInt(lock.pid());
  }
}
