package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.workstation.Kernel;
import dev.troupe.frangipani.workstation.VfsCall;
import dev.troupe.net.Daemons;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tells the kernel what other workstations have changed. Each kind of notification that can block
 * has its own thread, since it may wait for a read that waits for another kind.
 */
final class Notifications implements Kernel {
  static final long TO_THE_END = 0;
  private static final int NOTIFY_INVAL_INODE = 2;
  private static final int NOTIFY_STORE = 4;

  /** Its message must arrive before a program uses the size. */
  record Extension(long size, CompletableFuture<Void> done) {}

  final PageInvalidator invalidator;
  final PageRecaller recaller;
  private final Consumer<ByteBuffer> kernel;
  private final Consumer<ByteBuffer> notifier;
  private final Executor extender = thread("fuse-sizes");
  private final Map<Long, Extension> extensions = new ConcurrentHashMap<>();

  /** {@code notifier} takes the messages that can block, and returns when they are carried out. */
  Notifications(Consumer<ByteBuffer> kernel, Consumer<ByteBuffer> notifier) {
    this.kernel = kernel;
    this.notifier = notifier;
    invalidator =
        new PageInvalidator(node -> notifier.accept(pageInvalidation(node, 0, TO_THE_END)));
    recaller = new PageRecaller(notifier);
  }

  /** The negative offset spares the pages, for which the kernel would wait. */
  @Override
  public void invalidateAttributes(long node) {
    kernel.accept(pageInvalidation(node, -1, 0));
  }

  @Override
  public void invalidatePages(long node) {
    invalidator.onStale(node);
  }

  @Override
  public void recallPages(long node, VfsCall<Void> done) {
    recaller.recall(node, done);
  }

  /** FUSE raises a size only for bytes that are stored in a page, which is then dropped again. */
  @Override
  public void extend(long node, long size, byte lastByte) {
    Extension extension = new Extension(size, new CompletableFuture<>());
    extensions.put(node, extension);
    extender.execute(
        () -> {
          ByteBuffer store = Replies.message(25).putLong(node).putLong(size - 1).putInt(1);
          notifier.accept(Replies.framed(0, NOTIFY_STORE, store.putInt(0).put(lastByte)));
          notifier.accept(pageInvalidation(node, size - 1, 1));
          extensions.remove(node, extension);
          extension.done().complete(null);
        });
  }

  /** The last one that is under way for the file. */
  Optional<Extension> extension(long node) {
    return Optional.ofNullable(extensions.get(node));
  }

  /** Completes when the kernel has the sizes and has dropped the pages that are due by now. */
  CompletableFuture<Void> allCarriedOut() {
    return CompletableFuture.allOf(
        invalidator.finish(),
        CompletableFuture.allOf(
            extensions.values().stream()
                .map(Extension::done)
                .toArray(CompletableFuture<?>[]::new)));
  }

  /** Sending it blocks while the kernel reads or writes those pages. */
  static ByteBuffer pageInvalidation(long node, long offset, long length) {
    return Replies.framed(
        0, NOTIFY_INVAL_INODE, Replies.message(24).putLong(node).putLong(offset).putLong(length));
  }

  /** Runs its tasks in their order, and has no thread while it is idle. */
  static Executor thread(String name) {
    return new ThreadPoolExecutor(
        0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new Daemons(name));
  }
}
