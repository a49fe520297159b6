package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;

/**
 * A replica as a client on its machine reads it. The chunkserver may cut, replace or delete the
 * file at any time, so only bytes that fit these checksums count (§5.2).
 *
 * @param folder of the chunkserver. The file's name is made here, so a chunkserver cannot have any
 *     other file read
 * @param sums one for each block up to the length
 */
@InternalApi
public record LocalReplica(String folder, long handle, long length, int[] sums) {

  /** Small enough to stay in the processor's cache between the read, the check and the copy. */
  private static final ThreadLocal<ByteBuffer> BLOCKS =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(4 * GfsLimits.BLOCK));

  /**
   * Reads and verifies the blocks of a range below the length; blocks.
   *
   * @throws IOException if this process cannot read them, or they do not fit their checksums
   */
  public byte[] read(long offset, int count) throws IOException {
    Path path = Path.of(folder).resolve(FileNames.data(handle));
    if (!Files.isRegularFile(path)) { // Opening a pipe could wait for ever.
      throw new IOException(path + " is not a file that this process sees");
    }
    byte[] bytes = new byte[count];
    long end = offset + count;
    long endOfBlocks = Math.min(length, blockStart(end + GfsLimits.BLOCK - 1));
    ByteBuffer blocks = BLOCKS.get();
    try (FileChannel file = FileChannel.open(path)) {
      for (long at = blockStart(offset); at < end; at += blocks.capacity()) {
        fill(blocks.clear().limit((int) Math.min(blocks.capacity(), endOfBlocks - at)), file, at);
        verify(blocks.flip(), at);
        long from = Math.max(at, offset);
        long to = Math.min(at + blocks.limit(), end);
        blocks.get((int) (from - at), bytes, (int) (from - offset), (int) (to - from));
      }
    }
    return bytes;
  }

  private static long blockStart(long offset) {
    return offset - offset % GfsLimits.BLOCK;
  }

  private static void fill(ByteBuffer blocks, FileChannel file, long at) throws IOException {
    while (blocks.hasRemaining()) {
      if (file.read(blocks, at + blocks.position()) < 0) {
        throw new EOFException("the file was cut");
      }
    }
  }

  private void verify(ByteBuffer blocks, long at) throws DamagedException {
    for (int from = 0; from < blocks.limit(); from += GfsLimits.BLOCK) {
      CRC32C sum = new CRC32C();
      sum.update(blocks.slice(from, Math.min(GfsLimits.BLOCK, blocks.limit() - from)));
      int block = (int) ((at + from) / GfsLimits.BLOCK);
      if ((int) sum.getValue() != sums[block]) {
        throw new DamagedException("block " + block + " is not what was written");
      }
    }
  }
}
