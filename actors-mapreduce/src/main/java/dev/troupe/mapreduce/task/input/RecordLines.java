package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Split;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;

/**
 * A GFS file of records as the input of a job that reads text. The worker brings the records of the
 * split's chunks to the local disk, each as a line.
 */
public final class RecordLines {

  /** A record's header with an impossible length. No text in UTF-8 begins so. */
  private static final byte[] HEAD = {'G', 'F', 'S', 'r', -1, -1, -1, -1};

  private static final long UNKNOWN_LENGTH = 1L << 60;

  private final byte[] lineFeed;

  public RecordLines(JobSpec job) {
    lineFeed = TextEncoding.of(HEAD, new Parameters(job.parameters())).lineFeed();
  }

  /** What a task gets in place of the first bytes of such a file. */
  public static byte[] head() {
    return HEAD.clone();
  }

  /** Whether a task with this head reads such a file. */
  public static boolean isHead(byte[] head) {
    return Arrays.equals(head, HEAD);
  }

  /** The record with a line feed at its end. */
  public byte[] line(byte[] record) {
    int last = record.length - lineFeed.length;
    if (last >= 0 && Arrays.equals(record, last, record.length, lineFeed, 0, lineFeed.length)) {
      return record;
    }
    byte[] line = Arrays.copyOf(record, record.length + lineFeed.length);
    System.arraycopy(lineFeed, 0, line, record.length, lineFeed.length);
    return line;
  }

  /** The piece as if the split began behind a line end, and ended with its last line. */
  InputPiece asText(InputPiece piece) {
    Split split = piece.split();
    byte[] before = split.start() == 0 ? new byte[0] : lineFeed;
    return new InputPiece(
        new Split(split.path(), split.start(), UNKNOWN_LENGTH, UNKNOWN_LENGTH),
        piece.head(),
        new SequenceInputStream(new ByteArrayInputStream(before), piece.in()));
  }
}
