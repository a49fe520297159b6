package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.packing.UnpackedFile;
import dev.troupe.mapreduce.task.type.PairPages;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Decides whether a job unpacks a file. A packed file cannot be read from its middle, so all of it
 * belongs to the split that begins at 0, and any other split of it is empty.
 */
public final class Packing {

  /** Whether packed files are unpacked, or read as they are. */
  static final String UNPACK = "input.unpack";

  /** Text rarely shrinks to less than a hundredth, but a short file may. */
  private static final long DEFAULT_GROWTH = 1_000;

  private static final long MIN_DEFAULT_LIMIT = 256 << 20;

  private Packing() {}

  /** How much of a packed file it takes to get at its first content: more than one block. */
  public static long firstBlockBytes(byte[] head) {
    return switch (PackedFormat.of(head).orElseThrow()) {
      case GZIP, ZSTD, BZIP2 -> 1 << 20;
      default -> 9 << 20;
    };
  }

  /** Throws an {@link IllegalArgumentException} if a parameter on packing is wrong. */
  public static void check(JobSpec job) {
    applies(job);
    limit(job, 0);
    OutputPacking.of(job);
  }

  /** Whether the job looks for packed files. A mapper of whole files may want their own bytes. */
  public static boolean applies(JobSpec job) {
    String value =
        job.parameters().getOrDefault(UNPACK, String.valueOf(job.input() != InputKind.WHOLE_FILE));
    if (!value.equals("true") && !value.equals("false")) {
      throw new IllegalArgumentException(UNPACK + " must be true or false, not '" + value + "'");
    }
    return value.equals("true") && job.input() != InputKind.RECORDS;
  }

  /** Whether the job takes a file with these first bytes for packed, in whatever format. */
  public static boolean isPacked(JobSpec job, byte[] head) {
    return format(job, head).isPresent();
  }

  private static Optional<PackedFormat> format(JobSpec job, byte[] head) {
    boolean plain =
        !applies(job)
            || TableInput.binaryFormat(job, head).isPresent()
            || (job.input() == InputKind.PAIRS && isFirstPage(head));
    // A job's own reader is there for formats such as Avro and tar.
    boolean ownReader = InputKinds.of(job) == InputKind.READER;
    return plain
        ? Optional.empty()
        : PackedFormat.of(head)
            .filter(format -> format.isReadable() || !ownReader)
            .filter(format -> !format.isPlainData() || InputKinds.readsStreams(job));
  }

  /** A page of pairs begins with a checksum, which may happen to be a format's mark. */
  private static boolean isFirstPage(byte[] head) {
    ByteBuffer page = ByteBuffer.wrap(head);
    return head.length >= PairPages.HEADER
        && page.getInt(PairPages.FIRST_AT) == 0
        && Integer.toUnsignedLong(page.getInt(PairPages.LENGTH_AT)) < PairPages.PAGE
        && Integer.toUnsignedLong(page.getInt(PairPages.TYPES_AT)) < PairPages.PAGE;
  }

  /** Why the job cannot read a file with these first bytes; empty if it can. */
  public static Optional<String> refusal(JobSpec job, String path, byte[] head) {
    return format(job, head)
        .filter(format -> !format.isReadable())
        .map(
            format ->
                ("%s is in the format %s, which jobs do not unpack; they read plain files, gzip,"
                            + " zstd, bzip2 and lz4. -D %s=false reads its bytes as they are")
                        .formatted(path, format.title, UNPACK)
                    + (format == PackedFormat.PARQUET || format == PackedFormat.AVRO
                        ? ", and -D input.kind=table reads its rows"
                        : ""));
  }

  /** What a split needs of its file, if that is packed. */
  public static Optional<SplitCut> cut(JobSpec job, Split split, byte[] head) {
    return format(job, head)
        .map(
            format ->
                new FirstBytes(format.isReadable() && split.start() == 0 ? split.fileLength() : 0));
  }

  /**
   * The content of a file that {@link #isPacked} and has no {@link #refusal}. Reading it throws
   * only {@link FaultException}s, and closing it leaves the packed stream open.
   */
  public static InputStream unpack(JobSpec job, Split file, byte[] head, InputStream packed) {
    PackedFormat format = format(job, head).orElseThrow();
    try {
      return new UnpackedFile(packed, file.path(), format, limit(job, file.fileLength()));
    } catch (LinkageError e) {
      throw PackedFormat.noLibrary(format.title, e);
    }
  }

  /** Refuses content that is packed again, or is an archive, as that of a {@code .tar.gz} is. */
  public static Optional<String> refusalOfContent(JobSpec job, String path, byte[] contentHead) {
    return format(job, contentHead)
        .filter(format -> job.input() != InputKind.WHOLE_FILE)
        .map(
            format ->
                "%s unpacks to a file in the format %s, and jobs unpack only one layer"
                    .formatted(path, format.title));
  }

  private static long limit(JobSpec job, long packedBytes) {
    long usual = Math.max(MIN_DEFAULT_LIMIT, DEFAULT_GROWTH * packedBytes);
    long limit = new Parameters(job.parameters()).get(UnpackedFile.MAX_UNPACKED, usual);
    if (limit < 1) {
      throw new IllegalArgumentException(
          UnpackedFile.MAX_UNPACKED + " must be at least 1, not " + limit);
    }
    return limit;
  }
}
