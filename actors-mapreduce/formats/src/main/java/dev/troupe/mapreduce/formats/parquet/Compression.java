package dev.troupe.mapreduce.formats.parquet;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import io.airlift.compress.Compressor;
import io.airlift.compress.lz4.Lz4Compressor;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.GZIPInputStream;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.format.CompressionCodec;
import org.brotli.dec.BrotliInputStream;

/** Packs and unpacks pages. */
final class Compression {
  private Compression() {}

  /** By the job's {@code output.compression}. */
  static CompressionCodec named(String name) {
    return switch (name) {
      case "none" -> CompressionCodec.UNCOMPRESSED;
      case "lz4" -> CompressionCodec.LZ4_RAW;
      default -> CompressionCodec.valueOf(name.toUpperCase(Locale.ROOT));
    };
  }

  static byte[] pack(CompressionCodec codec, byte[] page) throws IOException {
    return switch (codec) {
      case SNAPPY -> pack(new SnappyCompressor(), page);
      case LZ4_RAW -> pack(new Lz4Compressor(), page);
      case ZSTD -> Zstd.compress(page);
      case GZIP -> OutputPacking.GZIP.pack(page);
      default -> page;
    };
  }

  private static byte[] pack(Compressor compressor, byte[] page) {
    byte[] packed = new byte[compressor.maxCompressedLength(page.length)];
    return Arrays.copyOf(
        packed, compressor.compress(page, 0, page.length, packed, 0, packed.length));
  }

  /** Fills what remains of the page. */
  static void unpack(CompressionCodec codec, ByteBuffer packed, ByteBuffer page)
      throws IOException {
    if (!page.hasRemaining()) {
      return;
    }
    switch (codec) {
      case UNCOMPRESSED -> page.put(packed);
      case SNAPPY -> new SnappyDecompressor().decompress(packed, page);
      case LZ4_RAW -> new Lz4Decompressor().decompress(packed, page);
      case LZ4 -> unpackOldLz4(packed, page);
      case GZIP -> drain(new GZIPInputStream(ByteBufferInputStream.wrap(packed), 8 << 10), page);
      case ZSTD -> unpackZstd(packed, page);
      case BROTLI -> unpackBrotli(packed, page);
      default ->
          throw new IOException(
              "it is compressed with " + codec + "; jobs read Snappy, zstd, gzip, LZ4 and Brotli");
    }
    if (page.hasRemaining()) {
      throw new EOFException("a page ends too early");
    }
  }

  private static void unpackZstd(ByteBuffer packed, ByteBuffer page) throws IOException {
    if (packed.hasArray() && page.hasArray()) {
      long length =
          Zstd.decompressByteArray(
              page.array(),
              page.arrayOffset() + page.position(),
              page.remaining(),
              packed.array(),
              packed.arrayOffset() + packed.position(),
              packed.remaining());
      page.position(page.position() + (int) length);
    } else {
      drain(new ZstdInputStreamNoFinalizer(ByteBufferInputStream.wrap(packed)), page);
    }
  }

  /** Its window takes at most 16 MiB. */
  private static void unpackBrotli(ByteBuffer packed, ByteBuffer page) throws IOException {
    try {
      drain(new BrotliInputStream(ByteBufferInputStream.wrap(packed)), page);
    } catch (IOException e) {
      throw new IOException("it is damaged: a page is no valid Brotli", e);
    }
  }

  private static void drain(InputStream in, ByteBuffer page) throws IOException {
    try (in) {
      PageBuffer.fill(page, in);
      if (in.read() >= 0) {
        throw new IOException("it is damaged: a page is too long");
      }
    }
  }

  /** Hadoop puts two lengths before each block. Arrow wrote one bare block under the same name. */
  private static void unpackOldLz4(ByteBuffer packed, ByteBuffer page) {
    ByteBuffer framed = packed.slice();
    List<ByteBuffer> blocks = new ArrayList<>();
    long unpacked = 0;
    while (framed.remaining() >= 2 * Integer.BYTES) {
      unpacked += framed.getInt();
      int length = framed.getInt();
      if (length < 0 || length > framed.remaining()) {
        break;
      }
      blocks.add(framed.slice(framed.position(), length));
      framed.position(framed.position() + length);
    }
    for (ByteBuffer block :
        unpacked == page.remaining() && !framed.hasRemaining() ? blocks : List.of(packed)) {
      new Lz4Decompressor().decompress(block, page);
    }
  }
}
