package dev.troupe.company.wholenode;

import java.util.OptionalInt;
import java.util.SplittableRandom;

/** A workload that can also try to fill the disks. */
interface Filler extends Workload {
  /** Free MiB, somewhat above the default limit of stored data. */
  OptionalInt NEAR_DATA_LIMIT = OptionalInt.of(512 + 96);

  /** The same for data in the heap, which would otherwise fill the heap first. */
  OptionalInt NEAR_LOG_LIMIT = OptionalInt.of(192 + 48);

  /** The MiB that ballast leaves free, to shorten the way of a slow writer. */
  default OptionalInt startsAt() {
    return NEAR_DATA_LIMIT;
  }

  void fill(int piece) throws Exception;

  /** A pattern for the cause in the exception that ends the filling. */
  String refusal();

  /** Deletes the pieces below this number, of which some may be missing. */
  void free(int pieces) throws Exception;

  /** Bytes that no compression shortens. */
  static byte[] noise(int piece, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(piece).nextBytes(bytes);
    return bytes;
  }
}
