package dev.troupe.mapreduce.formats.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileConstants;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/** The header and blocks of an Avro file. A block counts only if its sync marker follows it. */
final class Container {
  static final int SYNC = DataFileConstants.SYNC_SIZE;
  static final int LARGEST_BLOCK = 32 << 20;

  private static final int PIECE = 64 << 10;
  private static final int LONGEST_NUMBER = 10;

  /** Its {@code end} lies behind its sync marker. */
  record Block(long rows, byte[] content, long end) {}

  private final RandomInput file;
  private final Map<String, String> metadata = new HashMap<>();
  private final byte[] sync;
  private final Range header;
  private long position = DataFileConstants.MAGIC.length;

  /** Throws an {@code EOFException} if the header is not all there. */
  Container(RandomInput file) throws IOException {
    this.file = file;
    for (long count = number(); count != 0; count = number()) {
      if (count < 0) {
        number();
      }
      for (long i = 0; i < Math.abs(count); i++) {
        metadata.put(new String(take(number()), UTF_8), new String(take(number()), UTF_8));
      }
    }
    sync = take(SYNC);
    header = new Range(0, position);
  }

  private long number() throws IOException {
    byte[] bytes =
        file.stream(new Range(position, position + LONGEST_NUMBER)).readNBytes(LONGEST_NUMBER);
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    BinaryDecoder decoder = DecoderFactory.get().directBinaryDecoder(in, null);
    long number = decoder.readLong();
    position += bytes.length - in.available();
    return number;
  }

  private byte[] take(long count) throws IOException {
    if (count > LARGEST_BLOCK) {
      throw tooLarge(position);
    }
    position += count;
    return file.bytes(new Range(position - count, position));
  }

  static IOException tooLarge(long offset) {
    return new IOException(
        "it is damaged near byte " + offset + ", or has a block of more than 32 MiB");
  }

  Range header() {
    return header;
  }

  Map<String, String> metadata() {
    return metadata;
  }

  Schema schema() {
    return new Schema.Parser(NameValidator.NO_VALIDATION)
        .setValidateDefaults(false)
        .parse(metadata.get(DataFileConstants.SCHEMA));
  }

  /**
   * Behind the first sync marker that begins in this range; -1 if the available bytes have none.
   */
  long blockAfter(long from, long to) throws IOException {
    long end = Math.min(to + SYNC - 1, file.availableTo(from));
    for (long at = Math.max(from, header.end() - SYNC); at < end; at += PIECE) {
      byte[] piece = file.bytes(new Range(at, Math.min(end, at + PIECE + SYNC)));
      for (int i = 0; i + SYNC <= piece.length; i++) {
        if (piece[i] == sync[0] && Arrays.equals(piece, i, i + SYNC, sync, 0, SYNC)) {
          return at + i + SYNC;
        }
      }
    }
    return -1;
  }

  Block block(long start) throws IOException {
    position = start;
    long rows = number();
    byte[] packed = take(number());
    if (rows < 0 || !Arrays.equals(take(SYNC), sync)) {
      throw new IOException(
          "it is damaged: the block at byte " + start + " does not end with the sync marker");
    }
    return new Block(rows, unpack(packed), position);
  }

  private byte[] unpack(byte[] packed) throws IOException {
    String codec = metadata.getOrDefault(DataFileConstants.CODEC, DataFileConstants.NULL_CODEC);
    InputStream in = new ByteArrayInputStream(packed);
    return switch (codec) {
      case DataFileConstants.NULL_CODEC -> packed;
      case DataFileConstants.SNAPPY_CODEC -> snappy(packed);
      case DataFileConstants.DEFLATE_CODEC -> inflate(in);
      case DataFileConstants.ZSTANDARD_CODEC -> drain(new ZstdInputStreamNoFinalizer(in));
      case DataFileConstants.BZIP2_CODEC -> drain(new BZip2CompressorInputStream(in));
      default ->
          throw new IOException(
              "it is compressed with " + codec + "; jobs read Snappy, zstd, deflate and bzip2");
    };
  }

  private byte[] inflate(InputStream in) throws IOException {
    Inflater inflater = new Inflater(true);
    try {
      return drain(new InflaterInputStream(in, inflater));
    } finally {
      inflater.end();
    }
  }

  private byte[] drain(InputStream in) throws IOException {
    try (in) {
      byte[] content = in.readNBytes(LARGEST_BLOCK);
      if (in.read() >= 0) {
        throw tooLarge(position);
      }
      return content;
    }
  }

  private byte[] snappy(byte[] packed) throws IOException {
    int length = SnappyDecompressor.getUncompressedLength(packed, 0);
    if (length > LARGEST_BLOCK) {
      throw tooLarge(position);
    }
    byte[] content = new byte[length];
    int end = packed.length - Integer.BYTES;
    new SnappyDecompressor().decompress(packed, 0, end, content, 0, length);
    CRC32 sum = new CRC32();
    sum.update(content);
    if ((int) sum.getValue() != ByteBuffer.wrap(packed).getInt(end)) {
      throw new IOException(
          "it is damaged: the block before byte " + position + " has a wrong checksum");
    }
    return content;
  }
}
