package dev.troupe.mapreduce.formats.parquet;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.troupe.mapreduce.task.FaultException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/**
 * Holds one page at a time. A page beyond its share of the heap goes to a mapped temporary file:
 * DuckDB writes pages of up to 100 MB for each column.
 */
final class PageBuffer {
  private static final int PIECE = 64 << 10;

  private final int maxInHeap;
  private ByteBuffer buffer = ByteBuffer.allocate(0);

  PageBuffer(int maxInHeap) {
    this.maxInHeap = maxInHeap;
  }

  /** Space for just so many bytes, until the next call. */
  ByteBuffer take(int size) {
    if (size > buffer.capacity()) {
      int capacity = Math.max(size, size + size / 8);
      buffer = size <= maxInHeap ? ByteBuffer.allocate(capacity) : mapped(capacity);
    }
    return buffer.slice(0, size).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Fills what remains of the buffer. */
  static void fill(ByteBuffer into, InputStream in) throws IOException {
    if (into.hasArray()) {
      into.position(
          into.position()
              + in.readNBytes(
                  into.array(), into.arrayOffset() + into.position(), into.remaining()));
    }
    while (into.hasRemaining()) {
      byte[] piece = in.readNBytes(Math.min(PIECE, into.remaining()));
      if (piece.length == 0) {
        throw new EOFException("a page ends too early");
      }
      into.put(piece);
    }
  }

  private static ByteBuffer mapped(int size) {
    boolean interrupted = Thread.interrupted(); // a mapper's flag would close the channel
    try (FileChannel file =
        FileChannel.open(Files.createTempFile("troupe-page-", ""), READ, WRITE, DELETE_ON_CLOSE)) {
      // A full disk must fail here, and not as a fault of the memory.
      ByteBuffer zeros = ByteBuffer.allocate(PIECE);
      while (file.position() < size) {
        file.write(zeros.clear());
      }
      return file.map(FileChannel.MapMode.READ_WRITE, 0, size);
    } catch (IOException e) {
      throw FaultException.disk(e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
