package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.scratch.DeletionCheck;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.apache.pekko.annotation.InternalApi;

/**
 * Writes a file in aligned blocks, and its rest when it is closed. Linux can cache each such block
 * as one large folio, which is cheaper to fill and to free than several small ones.
 */
@InternalApi
public final class AlignedOutput extends OutputStream {
  static final int BLOCK = 256 << 10;

  /** They are outside the heap, which saves the JDK's copy, but only the collector frees them. */
  private static final Queue<ByteBuffer> IDLE = new ArrayBlockingQueue<>(8);

  private final WritableByteChannel file;

  private final Optional<DeletionCheck> deletion;

  /** Null when it is closed. */
  private ByteBuffer block;

  /** Makes the file, or empties it. */
  public AlignedOutput(Path path) throws IOException {
    this(
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE),
        Optional.of(new DeletionCheck(path)));
  }

  AlignedOutput(WritableByteChannel file) {
    this(file, Optional.empty());
  }

  private AlignedOutput(WritableByteChannel file, Optional<DeletionCheck> deletion) {
    this.deletion = deletion;
    this.file = file;
    ByteBuffer idle = IDLE.poll();
    block = idle == null ? ByteBuffer.allocateDirect(BLOCK) : idle.clear();
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (block == null) {
      throw new ClosedChannelException();
    }
    for (int done = 0; done < length; ) {
      int count = Math.min(length - done, block.remaining());
      block.put(bytes, offset + done, count);
      done += count;
      if (!block.hasRemaining()) {
        writeBlock();
      }
    }
  }

  private void writeBlock() throws IOException {
    if (deletion.isPresent()) {
      deletion.get().before(block.position());
    }
    uninterrupted(
        () -> {
          block.flip();
          try {
            while (block.hasRemaining()) {
              file.write(block);
            }
          } finally {
            block.compact();
          }
        });
  }

  private interface Access {
    void run() throws IOException;
  }

  /** A job's code may leave its thread interrupted, which would close the channel. */
  private static void uninterrupted(Access access) throws IOException {
    boolean interrupted = Thread.interrupted();
    try {
      access.run();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Override
  public void close() throws IOException {
    if (block != null) {
      try {
        uninterrupted(
            () -> {
              try (file) {
                writeBlock();
              }
            });
      } finally {
        IDLE.offer(block);
        block = null;
      }
    }
  }
}
