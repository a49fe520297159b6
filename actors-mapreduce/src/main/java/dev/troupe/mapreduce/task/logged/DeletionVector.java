package dev.troupe.mapreduce.task.logged;

/**
 * The rows of a data file that its table has deleted without rewriting the file.
 *
 * @param file has the bitmap; empty if the log itself has it
 * @param offset of the bitmap's length in that file
 * @param bytes the bitmap's length
 * @param rows how many are deleted
 * @param bitmap in Base64; empty until it is {@linkplain LogReader#load loaded}
 */
public record DeletionVector(String file, long offset, int bytes, long rows, String bitmap) {
  public DeletionVector withBitmap(String loaded) {
    return new DeletionVector(file, offset, bytes, rows, loaded);
  }
}
