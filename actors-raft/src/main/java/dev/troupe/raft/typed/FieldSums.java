package dev.troupe.raft.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * The sums of the plain values below each field of a value. Stored with its bytes, they show when a
 * later version drops a field in silence, as Jackson does with one that was renamed.
 */
@InternalApi
public final class FieldSums {
  private FieldSums() {}

  /** Leaves out the fields that are null, zero or empty. */
  public static SortedMap<String, Long> of(Object value) {
    return Fingerprint.byField(value);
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
