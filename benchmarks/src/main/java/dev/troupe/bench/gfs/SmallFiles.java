package dev.troupe.bench.gfs;

/**
 * Where small files are: in folders of equally many. Each has one of two names.
 *
 * @param folder above them all
 * @param count how many there are
 * @param second whether they have their second names
 */
record SmallFiles(String folder, int count, boolean second) {

  /** Files in a folder: a few groups of those that are under way together. */
  private static final int TOGETHER = 2 * MeasuredFiles.TOGETHER;

  /** Bytes of each. */
  static final int LENGTH = 1_024;

  /** The folder of a file. */
  String folder(int number) {
    return folder + "/" + number / TOGETHER;
  }

  /** How many files are there beside it, itself included. */
  int together(int number) {
    return Math.min(TOGETHER, count - number / TOGETHER * TOGETHER);
  }

  String name(int number) {
    return folder(number) + (second ? "/old-" : "/new-") + number;
  }

  /** The same files with their other names. */
  SmallFiles renamed() {
    return new SmallFiles(folder, count, !second);
  }

  /** What is in it. */
  static Content.Part content(int number) {
    return new Content(Long.MAX_VALUE).part(number, LENGTH);
  }
}
