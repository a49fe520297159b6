package dev.troupe.mapreduce.task.packing;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import net.jpountz.lz4.LZ4BlockInputStream;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4FrameInputStream;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Unpacks all members or frames of a file, one after the other. It looks at the beginning of each
 * itself, so that whatever follows the last one is an error rather than a silent end.
 */
final class Unpacker extends ArrayInput {

  private static final int BUFFER = 32 << 10;

  /** What {@code zstd --long=31} needs. The window is outside the heap. */
  private static final int LARGEST_WINDOW_LOG = 31;

  /** The seed of LZ4BlockOutputStream's checksums. */
  private static final int LZ4_JAVA_SEED = 0x9747b28c;

  private final InputStream packed;
  private InputStream member = InputStream.nullInputStream();

  /** Does not close the stream. */
  Unpacker(InputStream in) {
    packed =
        new BufferedInputStream(in, BUFFER) {
          @Override
          public void close() {
            // The next member reads on.
          }
        };
  }

  @Override
  protected int fill(byte[] bytes, int offset, int length) throws IOException {
    int count;
    while ((count = member.read(bytes, offset, length)) < 0) {
      close();
      packed.mark(PackedFormat.HEAD);
      byte[] head = packed.readNBytes(PackedFormat.HEAD);
      packed.reset();
      PackedFormat format = PackedFormat.of(head).filter(PackedFormat::isReadable).orElse(null);
      if (format == null) {
        skipPadding();
        return -1;
      }
      member = open(format, head);
    }
    return count;
  }

  /** Tapes and some archivers fill the last block with zeros, which gzip and bzip2 ignore too. */
  private void skipPadding() throws IOException {
    for (int next = packed.read(); next >= 0; next = packed.read()) {
      if (next != 0) {
        throw new IOException("other bytes follow the packed ones");
      }
    }
  }

  private InputStream open(PackedFormat format, byte[] head) throws IOException {
    return switch (format) {
      case GZIP -> new GzipCompressorInputStream(packed);
      case BZIP2 -> new BZip2CompressorInputStream(packed);
      case ZSTD ->
          new ZstdInputStreamNoFinalizer(new LastByteAlone(packed), RecyclingBufferPool.INSTANCE)
              .setLongMax(LARGEST_WINDOW_LOG);
      case LZ4 -> lz4Frame(head);
      case LZ4_LEGACY -> Lz4Blocks.legacy(packed);
      case LZ4_HADOOP -> Lz4Blocks.hadoop(packed);
      case LZ4_JAVA ->
          LZ4BlockInputStream.newBuilder()
              .withDecompressor(LZ4Factory.safeInstance().safeDecompressor())
              .withChecksum(
                  XXHashFactory.safeInstance().newStreamingHash32(LZ4_JAVA_SEED).asChecksum())
              .build(packed);
      case SKIPPABLE_FRAME -> skipFrame(head);
      default -> throw new IllegalArgumentException(format.title + " cannot be read");
    };
  }

  private InputStream lz4Frame(byte[] head) throws IOException {
    if (Lz4DependentFrame.begins(head)) {
      return new Lz4DependentFrame(packed);
    }
    return new LZ4FrameInputStream(
        packed,
        LZ4Factory.safeInstance().safeDecompressor(),
        XXHashFactory.safeInstance().hash32(),
        true);
  }

  private InputStream skipFrame(byte[] head) throws IOException {
    packed.skipNBytes(2 * Integer.BYTES);
    int length = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt(Integer.BYTES);
    packed.skipNBytes(Integer.toUnsignedLong(length));
    return InputStream.nullInputStream();
  }

  @Override
  public void close() throws IOException {
    member.close();
    member = InputStream.nullInputStream();
  }

  /**
   * zstd-jni takes a file for whole if any frame has ended within its last read, even if the next
   * one is cut off. A last read of one byte leaves no space for that.
   */
  private static final class LastByteAlone extends ArrayInput {
    private final PushbackInputStream in;

    LastByteAlone(InputStream in) {
      this.in = new PushbackInputStream(in);
    }

    @Override
    protected int fill(byte[] bytes, int offset, int length) throws IOException {
      int count = in.read(bytes, offset, length);
      if (count > 1) {
        in.unread(bytes[offset + --count]);
      }
      return count;
    }
  }
}
