package dev.troupe.company.wholenode;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * One system's client. An exception is a refusal or an unknown outcome, and an {@link
 * AssertionError} a broken promise.
 */
interface Workload {

  /** That of its service. */
  String name();

  /** Returns when the write of this number is acknowledged. No number comes twice. */
  void write(int number) throws Exception;

  /** Reads these writes. */
  void check(List<Integer> acknowledged) throws Exception;

  default Duration pause() {
    return Duration.ofMillis(500);
  }

  default boolean isInBackups() {
    return true;
  }

  /** Closes its connections. One that is in backups connects anew with its next call. */
  default void disconnect() throws Exception {}

  /** The words of a write. */
  static String text(int number) {
    return new Random(number)
        .ints(100, 0, 26 * 26)
        .mapToObj(word -> "w" + (char) ('a' + word / 26) + (char) ('a' + word % 26))
        .collect(Collectors.joining(" "));
  }
}
