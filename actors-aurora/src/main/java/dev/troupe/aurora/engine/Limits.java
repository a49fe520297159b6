package dev.troupe.aurora.engine;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.util.List;

/**
 * What one engine may take.
 *
 * @param memoryKey the setting of {@code memoryBytes}, for errors
 */
public record Limits(String memoryKey, long memoryBytes, long resultBytes) {
  /** What an engine takes from its start, rounded up. */
  public static final long MIN_MEMORY = 32 << 20;

  /** What a value or a row takes on the heap beside its contents. */
  static final int OVERHEAD = 24;

  /** An error that names a setting of {@code troupe.aurora.sql} and its value. */
  public static SqlException exceeded(String what, String key, long bytes) {
    String value = bytes % (1 << 20) == 0 ? (bytes >> 20) + " MiB" : bytes + " bytes";
    return new SqlException(
        Reason.TOO_LARGE, what + " more than " + value + " (troupe.aurora.sql." + key + ")");
  }

  /** What a row counts towards a limit. */
  public static long bytes(List<Object> row) {
    long sum = OVERHEAD;
    for (Object value : row) {
      sum += OVERHEAD;
      if (value instanceof String text) {
        sum += text.length();
      } else if (value instanceof byte[] blob) {
        sum += blob.length;
      }
    }
    return sum;
  }

  SqlException outOfMemory() {
    return exceeded(
        "out of memory: the statement or its transaction needs", memoryKey, memoryBytes);
  }

  SqlException tooLarge(String what) {
    return exceeded(what + " has", "max-result-bytes", resultBytes);
  }
}
