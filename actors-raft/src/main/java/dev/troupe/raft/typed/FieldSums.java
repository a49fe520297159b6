package dev.troupe.raft.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.LongStream;
import org.apache.pekko.annotation.InternalApi;

/**
 * The sums of the plain values below each field of a value. Stored with its bytes, they show when a
 * later version drops a field in silence, as Jackson does with one that was renamed.
 */
@InternalApi
public final class FieldSums {
  /** Of one field, among which all choices are tried. */
  private static final int MOST_PATHS = 16;

  private FieldSums() {}

  /** Leaves out the fields that are null, zero or empty. */
  public static SortedMap<String, Long> of(Object value) {
    return Fingerprint.byField(value);
  }

  /**
   * The fields whose earlier values a later version has lost in its reading. A new field may hold a
   * default of a class that occurs elsewhere, and so add to the sums of that class.
   */
  public static List<String> lostIn(Object value, Map<String, Long> before) {
    List<String> lost = before.isEmpty() ? List.of() : lost(before, of(value));
    if (lost.isEmpty()) {
      return lost;
    }
    Map<String, Long> byPath = Fingerprint.byPath(value);
    return lost.stream().filter(it -> !isSumOfSomePaths(it, before.get(it), byPath)).toList();
  }

  private static boolean isSumOfSomePaths(String field, long sum, Map<String, Long> byPath) {
    long[] parts =
        byPath.entrySet().stream()
            .filter(path -> path.getKey().endsWith(Fingerprint.STEP + field))
            .mapToLong(Map.Entry::getValue)
            .toArray();
    if (parts.length > MOST_PATHS) {
      return false;
    }
    LongStream sums = LongStream.of(0);
    for (long part : parts) {
      sums = sums.flatMap(without -> LongStream.of(without, without + part));
    }
    return sums.anyMatch(it -> it == sum);
  }

  /** A field may have another name by now, so a new field with its sum will do, for one. */
  public static List<String> lost(Map<String, Long> before, Map<String, Long> after) {
    List<Long> ofNewFields = new ArrayList<>();
    after.forEach(
        (field, sum) -> {
          if (!before.containsKey(field)) {
            ofNewFields.add(sum);
          }
        });
    List<String> lost = new ArrayList<>();
    before.forEach(
        (field, sum) -> {
          if (!sum.equals(after.get(field)) && !ofNewFields.remove(sum)) {
            lost.add(field);
          }
        });
    return lost;
  }
}
