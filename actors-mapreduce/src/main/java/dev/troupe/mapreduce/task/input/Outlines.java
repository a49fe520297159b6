package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds a file's {@link Outline} from a small part of it. There is none for JSON, whose rows each
 * have their own columns, nor for a bad file, which its task reports.
 */
public final class Outlines {

  /** Enough for a block of zstd. */
  public static final int BEGINNING = 132 << 10;

  private Outlines() {}

  /** The split that has no rows of a binary file, and so needs only its footer or header. */
  public static Split end(Split file) {
    return new Split(file.path(), file.end(), file.end(), file.fileLength(), file.fileId());
  }

  /** The part of any other file that {@link #ofText} takes. */
  public static Split beginning(Split file) {
    return FileList.whole(file.path(), Math.min(file.length(), BEGINNING))
        .withFileId(file.fileId());
  }

  /** Takes the ranges that the file's {@link #end} needs. */
  public static Optional<Outline> ofBinary(BinaryFormat format, RandomInput ranges, Split file) {
    try {
      return Optional.of(format.outline(ranges, end(file)));
    } catch (IOException | RuntimeException | StackOverflowError damaged) {
      return Optional.empty();
    }
  }

  public static Optional<Outline> ofText(JobSpec job, Split file, byte[] beginning) {
    byte[] head = Arrays.copyOf(beginning, Math.min(beginning.length, PackedFormat.HEAD));
    if (CsvOptions.of(new Parameters(job.parameters())).uneven()
        || Packing.refusal(job, file.path(), head).isPresent()) {
      return Optional.empty();
    }
    Split split = FileList.whole(file.path(), beginning.length);
    InputStream bytes = new ByteArrayInputStream(beginning);
    boolean packed = Packing.isPacked(job, head);
    try (InputStream in = packed ? Packing.unpack(job, split, head, bytes) : bytes) {
      InputPiece piece =
          packed ? MapInput.unpacked(job, file.path(), in) : new InputPiece(split, head, in);
      return TableInput.isCsv(job, piece.head())
          ? ofCsv(job, piece, beginning.length == file.length())
          : Optional.empty();
    } catch (IOException | FaultException | IllegalArgumentException bad) {
      return Optional.empty();
    }
  }

  private static Optional<Outline> ofCsv(JobSpec job, InputPiece piece, boolean whole)
      throws IOException {
    BadInput bad = new BadInput(piece.split().path(), false);
    try (Rows rows = TableInput.text(job, piece, bad)) {
      boolean hasRows = rows.next();
      Outline outline = new Outline(rows.columns(), hasRows);
      // Only a second row shows that the first was not cut off.
      return !bad.isBinary() && (whole || (hasRows && rows.next()))
          ? Optional.of(outline)
          : Optional.empty();
    }
  }
}
