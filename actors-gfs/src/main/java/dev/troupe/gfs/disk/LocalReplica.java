package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiPredicate;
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
  private static final int BUFFER = 4 * GfsLimits.BLOCK;

  private static final ThreadLocal<ByteBuffer> BLOCKS =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(BUFFER));

  /**
   * Reads and verifies the blocks of a range below the length, which fills the array; blocks.
   *
   * @throws IOException if this process cannot read them, or they do not fit their checksums
   */
  public byte[] read(long offset, byte[] bytes) throws IOException {
    try (InputStream range = new Range(offset, bytes.length, BLOCKS.get())) {
      range.readNBytes(bytes, 0, bytes.length);
      return bytes;
    }
  }

  /**
   * The same without a copy: the reader gets the verified parts with their offsets, in one buffer,
   * until it answers false.
   */
  public void show(long offset, long count, BiPredicate<ByteBuffer, Long> reader)
      throws IOException {
    try (Range range = new Range(offset, count, BLOCKS.get())) {
      range.show(reader);
    }
  }

  /** The same as a stream, which gives no byte of a block that is wrong. */
  public InputStream open(long offset, long count) throws IOException {
    return new Range(offset, count, ByteBuffer.allocate(BUFFER));
  }

  private final class Range extends InputStream {
    private final FileChannel file;
    private final ByteBuffer blocks;
    private final long end;
    private long position;

    /** Where the verified bytes in the buffer end. */
    private long verified;

    Range(long offset, long count, ByteBuffer blocks) throws IOException {
      Path path = Path.of(folder).resolve(FileNames.data(handle));
      if (offset + count > length) {
        throw new EOFException(path + " is too short");
      }
      if (!Files.isRegularFile(path)) { // Opening a pipe could wait for ever.
        throw new IOException(path + " is not a file that this process sees");
      }
      this.file = FileChannel.open(path);
      this.blocks = blocks;
      this.position = offset;
      this.end = offset + count;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int max) throws IOException {
      if (position == end) {
        return max == 0 ? 0 : -1;
      }
      if (position >= verified) {
        readBlocks(blockStart(position));
      }
      int count = (int) Math.min(max, Math.min(verified, end) - position);
      blocks.get(bytes, offset, count);
      position += count;
      return count;
    }

    void show(BiPredicate<ByteBuffer, Long> reader) throws IOException {
      for (; position < end; position = verified) {
        readBlocks(blockStart(position));
        int count = (int) (Math.min(verified, end) - position);
        if (!reader.test(blocks.slice(blocks.position(), count), position)) {
          return;
        }
      }
    }

    private void readBlocks(long at) throws IOException {
      long endOfBlocks = Math.min(length, blockStart(end + GfsLimits.BLOCK - 1));
      fill(blocks.clear().limit((int) Math.min(BUFFER, endOfBlocks - at)), file, at);
      verify(blocks.flip(), at);
      blocks.position((int) (position - at));
      verified = at + blocks.limit();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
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
