package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.vfs.Vfs;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Serves the requests about the names in directories. */
record NameRequests(Vfs vfs, Replies replies, Structs structs) {
  private static final int RENAME_NOREPLACE = 1;
  private static final int S_IFMT = 0170000;

  void lookup(Request in) {
    replies.answer(in, vfs.lookup(in.node(), in.name()), structs::entry);
  }

  void forget(Request in) {
    replies.answer(in, vfs.forget(Map.of(in.node(), in.int64())));
  }

  void forgetMany(Request in) {
    int count = in.int32();
    in.skip(4);
    Map<Long, Long> lookups = new HashMap<>();
    for (int i = 0; i < count; i++) {
      lookups.merge(in.int64(), in.int64(), Long::sum);
    }
    replies.answer(in, vfs.forget(lookups));
  }

  void mknod(Request in) {
    int mode = in.int32();
    int device = in.int32();
    FileKind kind =
        Stream.of(FileKind.values())
            .filter(it -> it.type() == (mode & S_IFMT) && (it.isSpecial() || it == FileKind.FILE))
            .findFirst()
            .orElseThrow(() -> in.refusal(Errno.EINVAL, "mknod makes no such kind of file"));
    make(in.skip(8), kind, mode, device);
  }

  void mkdir(Request in) {
    int mode = in.int32();
    make(in.skip(4), FileKind.DIRECTORY, mode, 0);
  }

  private void make(Request in, FileKind kind, int mode, int device) {
    replies.answer(
        in, vfs.make(in.node(), in.name(), kind, mode, device, in.user()), structs::entry);
  }

  void symlink(Request in) {
    replies.answer(in, vfs.symlink(in.node(), in.name(), in.name(), in.user()), structs::entry);
  }

  void readLink(Request in) {
    replies.answer(in, vfs.readLink(in.node()), (out, target) -> out.put(NameBytes.encode(target)));
  }

  void link(Request in) {
    long existing = in.int64();
    replies.answer(in, vfs.link(in.node(), in.name(), existing), structs::entry);
  }

  void remove(Request in) {
    replies.answer(in, vfs.remove(in.node(), in.name(), in.opcode() == Opcode.RMDIR));
  }

  void rename(Request in) {
    long newParent = in.int64();
    int flags = 0;
    if (in.opcode() == Opcode.RENAME2) {
      flags = in.int32();
      in.skip(4);
    }
    if (Request.has(flags, ~RENAME_NOREPLACE)) {
      throw in.refusal(Errno.EINVAL, "a rename neither exchanges nor leaves a whiteout");
    }
    replies.answer(in, vfs.rename(in.node(), in.name(), newParent, in.name(), flags == 0));
  }

  void list(Request in) {
    long offset = in.skip(8).int64();
    int size = in.size();
    replies.answer(
        in, vfs.list(in.node(), offset), (out, entries) -> Structs.listing(out, entries, size));
  }
}
