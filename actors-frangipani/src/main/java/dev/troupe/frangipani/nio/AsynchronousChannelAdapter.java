package dev.troupe.frangipani.nio;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Runs a channel's calls on an executor, as the JDK does on Linux. Handlers may block there. */
final class AsynchronousChannelAdapter extends AsynchronousFileChannel {
  private static final Executor SHARED =
      Executors.newCachedThreadPool(new Daemons("frangipani-async"));

  private final FrangipaniChannel channel;
  private final Executor executor;

  AsynchronousChannelAdapter(FrangipaniChannel channel, Executor executorOrNull) {
    this.channel = channel;
    this.executor = Objects.requireNonNullElse(executorOrNull, SHARED);
  }

  @Override
  public Future<Integer> read(ByteBuffer into, long at) {
    return submit(reading(into, at));
  }

  @Override
  public <A> void read(
      ByteBuffer into, long at, A attachment, CompletionHandler<Integer, ? super A> handler) {
    submit(reading(into, at), attachment, Objects.requireNonNull(handler));
  }

  private Callable<Integer> reading(ByteBuffer into, long at) {
    FrangipaniChannel.requireNotNegative(at);
    channel.requireReadable();
    if (into.isReadOnly()) {
      throw new IllegalArgumentException("the buffer is read-only");
    }
    return () -> channel.read(into, at);
  }

  @Override
  public Future<Integer> write(ByteBuffer source, long at) {
    return submit(writing(source, at));
  }

  @Override
  public <A> void write(
      ByteBuffer source, long at, A attachment, CompletionHandler<Integer, ? super A> handler) {
    submit(writing(source, at), attachment, Objects.requireNonNull(handler));
  }

  private Callable<Integer> writing(ByteBuffer source, long at) {
    Objects.requireNonNull(source);
    FrangipaniChannel.requireNotNegative(at);
    channel.requireWritable();
    return () -> channel.write(source, at);
  }

  /** Cancelling closes the channel, so that no lock is held of which nobody knows. */
  @Override
  public Future<FileLock> lock(long at, long size, boolean shared) {
    FutureTask<FileLock> task =
        new FutureTask<>(locking(at, size, shared)) {
          @Override
          protected void done() {
            try {
              if (isCancelled()) {
                channel.close();
              }
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };
    executor.execute(task);
    return task;
  }

  @Override
  public <A> void lock(
      long at,
      long size,
      boolean shared,
      A attachment,
      CompletionHandler<FileLock, ? super A> handler) {
    Objects.requireNonNull(handler);
    submit(locking(at, size, shared), attachment, handler);
  }

  private Callable<FileLock> locking(long at, long size, boolean shared) {
    try {
      return new RangeLock(this, channel, at, size, shared).reserve()::acquire;
    } catch (ClosedChannelException e) {
      return () -> {
        throw e;
      };
    }
  }

  @Override
  public FileLock tryLock(long at, long size, boolean shared) throws IOException {
    return new RangeLock(this, channel, at, size, shared).reserve().acquireOrNull();
  }

  @Override
  public long size() throws IOException {
    return channel.size();
  }

  @Override
  public AsynchronousFileChannel truncate(long size) throws IOException {
    channel.truncate(size);
    return this;
  }

  @Override
  public void force(boolean metaData) throws IOException {
    channel.force(metaData);
  }

  @Override
  public boolean isOpen() {
    return channel.isOpen();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private <T> Future<T> submit(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    executor.execute(task);
    return task;
  }

  private <T, A> void submit(
      Callable<T> work, A attachment, CompletionHandler<T, ? super A> handler) {
    executor.execute(
        () -> {
          T result;
          try {
            result = work.call();
          } catch (Exception e) {
            handler.failed(e, attachment);
            return;
          }
          handler.completed(result, attachment);
        });
  }
}
