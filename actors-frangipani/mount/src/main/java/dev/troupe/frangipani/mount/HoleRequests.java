package dev.troupe.frangipani.mount;

import static dev.troupe.frangipani.mount.Request.has;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.vfs.HoleCalls;
import java.nio.ByteBuffer;

/** Serves {@code fallocate}, and {@code lseek} to data or to a hole. */
record HoleRequests(HoleCalls calls, Replies replies, FileRequests files) {
  private static final int KEEP_SIZE = 1;
  private static final int PUNCH_HOLE = 1 << 1;
  private static final int ZERO_RANGE = 1 << 4;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;

  void allocate(Request in) {
    OpenFile file = files.of(in.int64());
    long from = in.int64();
    long to = from + in.int64();
    int mode = in.int32();
    boolean keepSize = has(mode, KEEP_SIZE);
    if (has(mode, ~(KEEP_SIZE | PUNCH_HOLE | ZERO_RANGE))) {
      throw in.refusal(Errno.EOPNOTSUPP, "fallocate moves no bytes");
    } else if (has(mode, PUNCH_HOLE | ZERO_RANGE)) {
      replies.answer(in, calls.punch(file, from, to, keepSize), (out, end) -> {});
    } else {
      replies.answer(in, calls.allocate(file, from, to, keepSize));
    }
  }

  void seek(Request in) {
    OpenFile file = files.of(in.int64());
    long from = in.int64();
    int whence = in.int32();
    if (whence != SEEK_DATA && whence != SEEK_HOLE) {
      throw in.refusal(Errno.EINVAL, "the kernel does all other seeks");
    }
    replies.answer(in, calls.seek(file, from, whence == SEEK_DATA), ByteBuffer::putLong);
  }
}
