package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * The compressed formats, archives and containers that are known by a file's first bytes. Where a
 * format's mark is also the beginning of some text, more than the mark must fit.
 */
public enum PackedFormat {
  GZIP("gzip"),
  ZSTD("zstd"),
  BZIP2("bzip2"),
  LZ4("lz4"),
  /** What {@code lz4 -l} writes. */
  LZ4_LEGACY("lz4"),
  /** What Hadoop's Lz4Codec writes, also for Spark. */
  LZ4_HADOOP("lz4"),
  /** What lz4-java's LZ4BlockOutputStream writes, such as Spark's event logs. */
  LZ4_JAVA("lz4"),
  /** A frame that readers leave out. Both zstd and lz4 have it, and pzstd begins with one. */
  SKIPPABLE_FRAME("zstd or lz4"),
  XZ("xz"),
  LZMA("lzma"),
  LZIP("lzip"),
  LZO("lzo"),
  SNAPPY("Snappy"),
  ZLIB("zlib (Hadoop's .deflate)"),
  COMPRESS("compress (.Z)"),
  ZIP("zip"),
  SEVEN_ZIP("7z"),
  RAR("rar"),
  TAR("tar"),
  PARQUET("Parquet"),
  ORC("ORC"),
  AVRO("Avro"),
  SEQUENCE_FILE("Hadoop's SequenceFile"),
  ARROW("Feather (Arrow)"),
  HDF5("HDF5"),
  NUMPY("NumPy"),
  PICKLE("Python's pickle"),
  SQLITE("SQLite"),
  OLE("Excel or Word 97");

  /** So many of a file's first bytes tell its format. The mark of tar is the farthest in. */
  public static final int HEAD = 512;

  private static final int TAR_MARK_AT = 257;

  public final String title;

  PackedFormat(String title) {
    this.title = title;
  }

  /**
   * The format of a file; empty for a plain one.
   *
   * @param head the first {@link #HEAD} bytes, or all of a shorter file
   */
  public static Optional<PackedFormat> of(byte[] head) {
    return Arrays.stream(values()).filter(format -> format.begins(head)).findFirst();
  }

  public boolean isReadable() {
    return compareTo(SKIPPABLE_FRAME) <= 0;
  }

  /** Whether it is refused only as text; a mapper of whole files gets its bytes. */
  public boolean isPlainData() {
    return compareTo(ARROW) >= 0;
  }

  private boolean begins(byte[] head) {
    Predicate<String> mark = hex -> has(head, 0, hex);
    return switch (this) {
      case GZIP -> mark.test("1f8b08");
      case ZSTD -> mark.test("28b52ffd");
      // "BZh", the block size, and the mark of a block or of the end.
      case BZIP2 ->
          mark.test("425a68") && (has(head, 4, "314159265359") || has(head, 4, "177245385090"));
      case LZ4 -> mark.test("04224d18");
      case LZ4_LEGACY -> mark.test("02214c18");
      case LZ4_HADOOP -> HadoopBlocks.isLz4(head);
      case LZ4_JAVA -> mark.test("4c5a34426c6f636b") && has(head, 12, "00");
      case SKIPPABLE_FRAME -> has(head, 1, "2a4d18") && (head[0] & 0xf0) == 0x50;
      case XZ -> mark.test("fd377a585a00");
      case LZMA -> isLzma(head);
      case LZIP -> mark.test("4c5a495001");
      case LZO -> mark.test("894c5a4f00");
      case SNAPPY ->
          mark.test("ff060000734e61507059")
              || mark.test("82534e4150505900")
              || HadoopBlocks.isSnappy(head);
      case ZLIB -> (mark.test("7801") || mark.test("789c") || mark.test("78da")) && inflates(head);
      case COMPRESS -> mark.test("1f9d");
      case ZIP -> mark.test("504b0304") || mark.test("504b0506") || mark.test("504b0708");
      case SEVEN_ZIP -> mark.test("377abcaf271c");
      case RAR -> mark.test("526172211a07");
      case TAR ->
          has(head, TAR_MARK_AT, "757374617200") || has(head, TAR_MARK_AT, "7573746172202000");
      case PARQUET -> mark.test("5041523115");
      case ORC -> mark.test("4f5243") && BinaryCheck.isBinary(head, StandardCharsets.ISO_8859_1);
      case AVRO -> mark.test("4f626a01");
      case SEQUENCE_FILE -> mark.test("53455106");
      case ARROW -> mark.test("4152524f57310000") || mark.test("4645413100");
      case HDF5 -> mark.test("894844460d0a1a0a");
      case NUMPY -> mark.test("934e554d5059");
      case PICKLE -> mark.test("800495") || mark.test("800595");
      case SQLITE -> mark.test("53514c69746520666f726d6174203300");
      case OLE -> mark.test("d0cf11e0a1b11ae1");
    };
  }

  private static boolean has(byte[] head, int at, String hex) {
    int end = at + hex.length() / 2;
    return head.length >= end
        && head[at] == (byte) HexFormat.fromHexDigits(hex, 0, 2)
        && Arrays.equals(head, at, end, HexFormat.of().parseHex(hex), 0, end - at);
  }

  /** It has no mark: the usual properties, a dictionary's size, and a length that is sane or -1. */
  private static boolean isLzma(byte[] head) {
    return has(head, 0, "5d0000")
        && (has(head, 11, "000000") || has(head, 11, "ffff00"))
        && Integer.bitCount(ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt(1)) <= 2;
  }

  private static boolean inflates(byte[] head) {
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(head);
      return inflater.inflate(new byte[HEAD]) > 0 || inflater.finished();
    } catch (DataFormatException e) {
      return false;
    } finally {
      inflater.end();
    }
  }

  /** Another worker may have the library, or a temporary folder from which zstd's may be run. */
  public static FaultException noLibrary(String format, LinkageError cause) {
    String text = "this worker cannot load the library for %s: %s".formatted(format, cause);
    return new FaultException(Fault.of(Fault.Kind.DISK, text), cause);
  }
}
