package dev.troupe.frangipani.mount;

import static dev.troupe.frangipani.mount.Request.has;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.OpenFlag;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Serves the requests about open files, and keeps their handles. */
final class FileRequests {
  private static final int O_WRONLY = 01;
  private static final int O_RDWR = 02;
  private static final int O_EXCL = 0200;
  private static final int O_APPEND = 02000;
  private static final int O_DSYNC = 010000;
  private static final int FOPEN_DIRECT_IO = 1;
  private static final int OPEN_KILL_SUIDGID = 1;
  private static final int WRITE_CACHE = 1;
  private static final int WRITE_KILL_SUIDGID = 1 << 2;

  private final Vfs vfs;
  private final Replies replies;
  private final Structs structs;
  private final Map<Long, OpenFile> byHandle = new ConcurrentHashMap<>();
  private final AtomicLong handles = new AtomicLong();
  private final WriteBuffers buffers = new WriteBuffers();
  private final PageRecaller recaller;

  FileRequests(Vfs vfs, Replies replies, Structs structs, PageRecaller recaller) {
    this.recaller = recaller;
    this.vfs = vfs;
    this.replies = replies;
    this.structs = structs;
  }

  OpenFile of(long handle) {
    OpenFile file = byHandle.get(handle);
    if (file == null) {
      throw Errno.EBADF.at("handle " + handle, "it is not open");
    }
    return file;
  }

  boolean anyIsOpen() {
    return !byHandle.isEmpty();
  }

  void create(Request in) {
    Set<OpenFlag> flags = flags(in.int32());
    int mode = in.int32();
    replies.answer(
        in,
        vfs.create(in.node(), in.skip(8).name(), flags, mode, in.user()),
        (out, created) -> {
          structs.entry(out, created.entry());
          opened(out, created.file());
        });
  }

  void open(Request in) {
    replies.answer(
        in,
        vfs.open(in.node(), flags(in.int32()), has(in.int32(), OPEN_KILL_SUIDGID)),
        this::opened);
  }

  /** With direct I/O each read and write comes here, past the kernel's pages. */
  private void opened(ByteBuffer out, OpenFile file) {
    long handle = handles.incrementAndGet();
    byHandle.put(handle, file);
    out.putLong(handle).putInt(FOPEN_DIRECT_IO).putInt(0);
  }

  void write(Request in) {
    OpenFile file = of(in.int64());
    long offset = in.int64();
    int size = in.size();
    int how = in.int32();
    int flags = in.skip(8).int32();
    // The kernel's idea of the file's end may be old.
    OptionalLong position = has(flags, O_APPEND) ? OptionalLong.empty() : OptionalLong.of(offset);
    ByteBuffer kept = buffers.keep(in.skip(4).bytes(size));
    if (has(how, WRITE_CACHE)) {
      recaller.onPagesWritten(in.node());
    }
    replies.start(
        in,
        has(how, WRITE_CACHE)
            ? vfs.writePages(file, offset, kept)
            : vfs.write(file, position, kept, has(how, WRITE_KILL_SUIDGID)),
        (end, failure) -> {
          buffers.release(kept);
          if (failure == null && has(flags, O_DSYNC)) {
            syncWrite(in, file, size);
          } else {
            endWrite(in, size, failure);
          }
        });
  }

  /** After EINTR a program would write the bytes a second time. */
  private void syncWrite(Request in, OpenFile file, int size) {
    replies.start(
        in,
        vfs.sync(file),
        (nothing, failure) -> {
          boolean interrupted = failure != null && Errno.of(failure) == Errno.EINTR;
          endWrite(
              in,
              size,
              interrupted ? in.refusal(Errno.EIO, "a signal has ended its sync") : failure);
        });
  }

  private void endWrite(Request in, int size, FrangipaniException failure) {
    replies.end(in, failure, out -> out.putInt(size).putInt(0));
  }

  void sync(Request in) {
    replies.answer(in, vfs.sync(of(in.int64())));
  }

  void syncFolder(Request in, Runnable onSuccess) {
    OpenFile folder = of(in.int64());
    replies.answer(
        in,
        Programs.of(in.thread()).map(by -> vfs.sync(folder, by)).orElseGet(() -> vfs.sync(folder)),
        (out, nothing) -> onSuccess.run());
  }

  void flush(Request in) {
    replies.answer(in, vfs.flush(of(in.int64()), in.skip(8).int64()));
  }

  void release(Request in) {
    long handle = in.int64();
    OpenFile file = of(handle);
    byHandle.remove(handle);
    replies.answer(in, vfs.release(file));
  }

  private static Set<OpenFlag> flags(int bits) {
    Set<OpenFlag> flags = EnumSet.of(OpenFlag.READ);
    if (has(bits, O_WRONLY | O_RDWR)) {
      flags.add(OpenFlag.WRITE);
    }
    if (has(bits, O_EXCL)) {
      flags.add(OpenFlag.CREATE_NEW);
    }
    if (has(bits, Request.O_TRUNC)) {
      flags.add(OpenFlag.TRUNCATE);
    }
    return flags;
  }
}
