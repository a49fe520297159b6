package dev.troupe.frangipani.mount;

import static dev.troupe.frangipani.mount.Request.has;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.vfs.XattrCalls;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;

/** Serves the requests about extended attributes. */
record XattrRequests(XattrCalls calls, Replies replies) {
  private static final int XATTR_CREATE = 1;
  private static final int XATTR_REPLACE = 2;

  void get(Request in) {
    int space = in.size();
    replies.answer(
        in,
        calls.get(in.node(), in.skip(4).name()),
        (out, value) -> put(in, space, value.toArrayUnsafe(), out));
  }

  void list(Request in) {
    int space = in.size();
    replies.answer(
        in, calls.list(in.node(), in.user()), (out, names) -> put(in, space, joined(names), out));
  }

  void set(Request in) {
    int size = in.size();
    int flags = in.int32();
    String name = in.name();
    ByteString value = ByteString.fromByteBuffer(in.bytes(size));
    replies.answer(
        in, calls.set(in.node(), name, value, has(flags, XATTR_CREATE), has(flags, XATTR_REPLACE)));
  }

  void remove(Request in) {
    replies.answer(in, calls.remove(in.node(), in.name()));
  }

  private static byte[] joined(List<String> names) {
    return NameBytes.encode(names.stream().map(name -> name + '\0').collect(Collectors.joining()));
  }

  /** A caller without space asks for the size. */
  private static void put(Request in, int space, byte[] answer, ByteBuffer out) {
    if (space == 0) {
      out.putInt(answer.length).putInt(0);
    } else if (answer.length > space) {
      throw in.refusal(Errno.ERANGE, "the caller's buffer is too short");
    } else {
      out.put(answer);
    }
  }
}
