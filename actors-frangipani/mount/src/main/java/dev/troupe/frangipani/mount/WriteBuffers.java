package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.Errno;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps the bytes of writes that wait. Beyond a limit they go to temporary files, because the
 * thread that reads requests must not wait: it would miss the kernel's interrupts.
 */
final class WriteBuffers {
  private final Semaphore heapBytes = new Semaphore(32 << 20);

  /** The buffer of the last write. A stream's next one has the same size. */
  private final AtomicReference<ByteBuffer> spare = new AtomicReference<>();

  ByteBuffer keep(ByteBuffer source) {
    int size = source.remaining();
    ByteBuffer last = spare.getAndSet(null);
    ByteBuffer heap = last != null && last.capacity() == size ? last : ByteBuffer.allocate(size);
    heap.clear().put(source).flip();
    if (heapBytes.tryAcquire(size)) {
      return heap;
    }
    try (FileChannel file = unnamedFile("troupe-write-")) {
      while (heap.hasRemaining()) {
        file.write(heap);
      }
      return file.map(FileChannel.MapMode.READ_ONLY, 0, size);
    } catch (IOException e) {
      throw Errno.EIO.at("write", "too many wait, and a temporary file has failed: " + e);
    }
  }

  void release(ByteBuffer kept) {
    if (!kept.isDirect()) {
      heapBytes.release(kept.capacity());
      spare.set(kept);
    }
  }

  /** On Linux the JDK removes the name at once, so even a killed process leaves nothing. */
  static FileChannel unnamedFile(String prefix) throws IOException {
    return FileChannel.open(
        Files.createTempFile(prefix, ""),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.DELETE_ON_CLOSE);
  }
}
