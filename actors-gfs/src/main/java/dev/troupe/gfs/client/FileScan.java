package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.net.LentBytes;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/**
 * Tracks the progress of a {@link Gfs#scan}. Its reader sees each byte once and in order, also when
 * one replica fails halfway, or a disk gives bytes after another replica has stood in for it.
 */
final class FileScan {
  /** At most. */
  final long bytesPerChunk;

  private final long chunkSize;
  private final long end;
  private final Consumer<ByteBuffer> reader;
  private final Set<LentBytes> held = ConcurrentHashMap.newKeySet();
  private long position;
  private volatile Throwable failure;

  FileScan(FileStatus file, long offset, long length, Consumer<ByteBuffer> reader) {
    this.chunkSize = file.chunkSize();
    this.position = Math.min(offset, file.length());
    this.end = position + Math.min(length, file.length() - position);
    this.reader = reader;
    this.bytesPerChunk = Math.min(chunkSize, end - position);
  }

  /** These bytes go back to the lane if the scan fails before their turn. */
  void hold(LentBytes bytes) {
    held.add(bytes);
    if (failure != null) {
      release(bytes);
    }
  }

  void release(LentBytes bytes) {
    held.remove(bytes);
    bytes.close();
  }

  /** The pieces that the reader has not seen; none after a failure. */
  synchronized Iterator<ReadRules.Piece> rest() {
    return ReadRules.pieces(chunkSize, failure == null ? position : end, end);
  }

  /** The offset in this chunk up to which bytes are wanted. */
  long endIn(int chunk) {
    return Math.min(chunkSize, end - chunk * chunkSize);
  }

  /**
   * Shows the reader those of these verified bytes that are new. They must leave no gap.
   *
   * @return false if the scan has failed
   */
  synchronized boolean show(int chunk, long offset, ByteBuffer bytes) {
    long seen = position - (chunk * chunkSize + offset);
    if (failure == null && seen < bytes.remaining()) {
      ByteBuffer fresh = bytes.slice(bytes.position() + (int) seen, bytes.remaining() - (int) seen);
      position += fresh.remaining();
      try {
        reader.accept(fresh);
      } catch (Throwable thrown) { // It must reach the caller, and not count against the replica.
        failure = thrown;
      }
    }
    return failure == null;
  }

  /**
   * Tells the caller how the scan has ended. The reader is not called afterwards.
   *
   * @param ofRead null unless a read has failed
   */
  void end(Throwable ofRead, CompletableFuture<Done> result) {
    Throwable first;
    synchronized (this) {
      first = failure == null ? ofRead : failure;
      failure = first;
    }
    if (first == null) {
      result.complete(Done.getInstance());
    } else {
      held.forEach(this::release);
      boolean wrapped = first instanceof CompletionException && first.getCause() != null;
      result.completeExceptionally(wrapped ? first.getCause() : first);
    }
  }
}
