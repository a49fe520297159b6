package dev.troupe.frangipani.mount;

import static dev.troupe.frangipani.mount.Request.has;

import dev.troupe.frangipani.Attributes;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.vfs.Vfs;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Serves the requests about the attributes of files and of the volume. */
record AttributeRequests(Vfs vfs, Replies replies, Structs structs, FileRequests files) {
  private static final int MODE = 1;
  private static final int UID = 1 << 1;
  private static final int GID = 1 << 2;
  private static final int SIZE = 1 << 3;
  private static final int ATIME = 1 << 4;
  private static final int MTIME = 1 << 5;
  private static final int HANDLE = 1 << 6;
  private static final int ATIME_NOW = 1 << 7;
  private static final int MTIME_NOW = 1 << 8;
  private static final int KILL_SUIDGID = 1 << 11;

  /** Times are clamped, as on other file systems. These still fit into milliseconds. */
  private static final long MAX_SECONDS = 1L << 52;

  void get(Request in) {
    replies.answer(in, vfs.getAttributes(in.node()), structs::attributes);
  }

  void set(Request in) {
    int valid = in.int32();
    long handle = in.skip(4).int64();
    long size = in.int64();
    Vfs.Change change =
        new Vfs.Change(
            attributes(in.skip(8), valid),
            has(valid, SIZE) ? OptionalLong.of(size) : OptionalLong.empty(),
            has(valid, KILL_SUIDGID));
    Optional<OpenFile> through =
        has(valid, HANDLE) ? Optional.of(files.of(handle)) : Optional.empty();
    replies.answer(in, vfs.setAttributes(in.node(), through, change), structs::attributes);
  }

  void usage(Request in) {
    replies.answer(in, vfs.usage(), Structs::usage);
  }

  private static Attributes attributes(Request in, int valid) {
    long accessedSeconds = in.int64();
    long modifiedSeconds = in.int64();
    Instant accessed = time(accessedSeconds, in.skip(8).int32(), has(valid, ATIME_NOW));
    Instant modified = time(modifiedSeconds, in.int32(), has(valid, MTIME_NOW));
    int mode = in.skip(4).int32();
    int uid = in.skip(4).int32();
    int gid = in.int32();
    return new Attributes(
        has(valid, MODE) ? mode : null,
        has(valid, UID) ? uid : null,
        has(valid, GID) ? gid : null,
        has(valid, MTIME) ? modified : null,
        has(valid, ATIME) ? accessed : null,
        null);
  }

  private static Instant time(long seconds, int nanos, boolean now) {
    return now
        ? Vfs.NOW
        : Instant.ofEpochSecond(Math.max(-MAX_SECONDS, Math.min(MAX_SECONDS, seconds)), nanos);
  }
}
