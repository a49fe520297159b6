package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.vfs.HoleCalls;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.vfs.XattrCalls;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Serves the FUSE protocol for one mount. It knows the kernel only as messages. */
final class Session {
  private final Vfs vfs;
  private final Replies replies;
  private final NameRequests names;
  private final FileRequests files;
  private final ReadRequests reads;
  private final AttributeRequests attributes;
  private final LockRequests locks;
  private final XattrRequests xattrs;
  private final HoleRequests holes;
  private final UnmountGuard unmounts;
  private final AtomicBoolean writing = new AtomicBoolean();
  private final boolean snapshot;
  private final Consumer<String> log;

  /**
   * {@code kernel} takes one message at a time from any thread, and does not keep the buffer.
   * {@code notifier} takes those that can block.
   */
  Session(
      FrangipaniClient client,
      Vfs.User mounter,
      Consumer<ByteBuffer> kernel,
      Consumer<ByteBuffer> notifier,
      UnmountGuard unmounts,
      Consumer<String> log) {
    replies = new Replies(kernel, unmounts, log);
    this.unmounts = unmounts;
    this.log = log;
    Notifications notifications = new Notifications(kernel, notifier);
    vfs = new Vfs(client, notifications);
    Structs structs = new Structs(mounter);
    names = new NameRequests(vfs, replies, structs);
    files = new FileRequests(vfs, replies, structs, notifications.recaller);
    reads = new ReadRequests(vfs, replies, files, notifications);
    attributes = new AttributeRequests(vfs, replies, structs, files);
    locks = new LockRequests(vfs, replies, files, notifications);
    xattrs = new XattrRequests(new XattrCalls(vfs), replies);
    holes = new HoleRequests(new HoleCalls(vfs), replies, files);
    snapshot = client.isReadOnly();
  }

  /** Does not wait for the cluster. */
  void onMessage(ByteBuffer message) {
    Request request = Request.parse(message);
    replies.guard(request, () -> dispatch(request));
  }

  /** Ends the calls of those signalled threads that pass the test. */
  void interruptWhere(IntPredicate isToldToEnd) {
    replies.interruptWhere(isToldToEnd);
  }

  /** Completes within the workstation's time limit. */
  CompletableFuture<Void> takeChangedPages() {
    CompletableFuture<Void> taken = new CompletableFuture<>();
    vfs.takeChangedPages()
        .start(
            (nothing, failure) -> {
              if (failure == null) {
                taken.complete(null);
              } else {
                taken.completeExceptionally(failure);
              }
            });
    return taken;
  }

  /** Frees the folder for an unmount, once no program uses it and its changes are written. */
  void writeIfUnused() {
    long changes = unmounts.changes();
    if (isOnlyBusyForChanges() && !writing.getAndSet(true)) {
      vfs.writeChanges()
          .start(
              (nothing, failure) -> {
                writing.set(false);
                if (failure == null) {
                  unmounts.onWritten(changes);
                }
              });
    }
  }

  private boolean isOnlyBusyForChanges() {
    return unmounts.isHolding() && !files.anyIsOpen();
  }

  /** Given an absolute path, umount(8) asks this first, and so finds the folder free. */
  private void usage(Request request) {
    if (!isOnlyBusyForChanges()) {
      attributes.usage(request);
      return;
    }
    long changes = unmounts.changes();
    replies.start(
        request,
        vfs.writeChanges(),
        (nothing, failure) -> {
          if (failure == null) {
            unmounts.onWritten(changes);
            attributes.usage(request);
          } else {
            replies.fail(request, failure);
          }
        });
  }

  private void syncFolder(Request request) {
    long changes = request.node() == Vfs.ROOT ? unmounts.changes() : 0;
    files.syncFolder(request, () -> unmounts.onWritten(changes));
  }

  private void dispatch(Request request) {
    switch (request.opcode()) {
      case INIT -> replies.reply(request, 0, Handshake.answer(request, snapshot, log));
      case INTERRUPT -> replies.onSignal(request.int64());
      case LOOKUP -> names.lookup(request);
      case FORGET -> names.forget(request);
      case BATCH_FORGET -> names.forgetMany(request);
      case MKNOD -> names.mknod(request);
      case MKDIR -> names.mkdir(request);
      case SYMLINK -> names.symlink(request);
      case READLINK -> names.readLink(request);
      case LINK -> names.link(request);
      case UNLINK, RMDIR -> names.remove(request);
      case RENAME, RENAME2 -> names.rename(request);
      case READDIR -> names.list(request);
      case GETATTR -> attributes.get(request);
      case SETATTR -> attributes.set(request);
      case STATFS -> usage(request);
      case GETXATTR -> xattrs.get(request);
      case LISTXATTR -> xattrs.list(request);
      case SETXATTR -> xattrs.set(request);
      case REMOVEXATTR -> xattrs.remove(request);
      case FALLOCATE -> holes.allocate(request);
      case LSEEK -> holes.seek(request);
      case CREATE -> files.create(request);
      case OPEN, OPENDIR -> files.open(request);
      case READ -> reads.read(request);
      case WRITE -> files.write(request);
      case FSYNC -> files.sync(request);
      case FSYNCDIR -> syncFolder(request);
      case FLUSH -> files.flush(request);
      case RELEASE, RELEASEDIR -> files.release(request);
      case GETLK -> locks.test(request);
      case SETLK, SETLKW -> locks.set(request);
      case UNSUPPORTED -> throw request.refusal(Errno.ENOSYS, "not supported");
    }
  }
}
