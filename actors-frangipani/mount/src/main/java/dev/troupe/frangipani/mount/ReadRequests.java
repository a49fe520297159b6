package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.mount.Notifications.Extension;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Serves the reads of programs, and those of the kernel for the pages of mappings. */
final class ReadRequests {
  private static final int READ_LOCKOWNER = 1 << 1;

  /** The extension may wait behind one for another file, whose pages wait for a workstation. */
  private static final long MAX_EXTENSION_SECONDS = 2;

  private record Read(Request request, OpenFile file, long offset, int size) {}

  private final Vfs vfs;
  private final Replies replies;
  private final FileRequests files;
  private final Notifications notifications;

  /** Only the workstation's actor uses it. */
  private final ByteBuffer results =
      ByteBuffer.allocateDirect(Replies.HEADER + FrangipaniClient.MOST_BYTES)
          .order(ByteOrder.nativeOrder());

  ReadRequests(Vfs vfs, Replies replies, FileRequests files, Notifications notifications) {
    this.vfs = vfs;
    this.replies = replies;
    this.files = files;
    this.notifications = notifications;
  }

  void read(Request in) {
    Read read = new Read(in, files.of(in.int64()), in.int64(), in.size());
    if (Request.has(in.int32(), READ_LOCKOWNER)) {
      replies.start(
          in,
          vfs.read(read.file(), read.offset(), () -> space(read)),
          (nothing, failure) -> end(read, failure, notifications.extension(in.node()), () -> {}));
      return;
    }
    notifications.invalidator.onRead(in.node());
    if (!notifications.recaller.holds(
        in.node(), read.offset(), read.size(), () -> readPages(read))) {
      readPages(read);
    }
  }

  /** It has no time limit, since the program would get SIGBUS instead of an error. */
  private void readPages(Read read) {
    long node = read.request().node();
    replies.start(
        read.request(),
        vfs.readPages(read.file(), read.offset(), () -> space(read)),
        (nothing, failure) -> {
          if (failure != null && failure.reason() == Reason.TIMED_OUT) {
            readPages(read);
            return;
          }
          // An extension into these pages waits for this reply.
          end(
              read,
              failure,
              notifications.extension(node).filter(to -> to.size() > read.offset() + read.size()),
              () -> notifications.invalidator.onReadAnswered(node));
        });
  }

  private ByteBuffer space(Read read) {
    return results.limit(Replies.HEADER + read.size()).position(Replies.HEADER);
  }

  /** The bytes may tell the program that the file has grown, so the kernel must know it first. */
  private void end(
      Read read, FrangipaniException failure, Optional<Extension> extension, Runnable then) {
    if (failure != null) {
      replies.fail(read.request(), failure);
      then.run();
    } else if (extension.isEmpty()) {
      replies.reply(read.request(), 0, results);
      then.run();
    } else {
      ByteBuffer kept = Replies.message(results.position() - Replies.HEADER);
      kept.put(results.flip().position(Replies.HEADER));
      var unused =
          extension
              .get()
              .done()
              .copy()
              .completeOnTimeout(null, MAX_EXTENSION_SECONDS, TimeUnit.SECONDS)
              .thenRun(() -> replies.reply(read.request(), 0, kept))
              .thenRun(then);
    }
  }
}
