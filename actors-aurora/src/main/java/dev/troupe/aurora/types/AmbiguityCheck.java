package dev.troupe.aurora.types;

import dev.troupe.aurora.SqlException;
import java.util.HashMap;
import java.util.Map;

/** Fails a running statement whose answer depends on a type or a zone that nobody has stated. */
public final class AmbiguityCheck {
  /** The SQL function that passes its two arguments to {@link #read}, and gives 1. */
  public static final String FUNCTION = "troupe_read_as";

  /** The bit for a parameter that is read as text. */
  public static final int TEXT = 1;

  /** The bit for a parameter that is read as a number. */
  public static final int NUMBER = 2;

  private final Map<Integer, Integer> readings = new HashMap<>();
  private String refusal;

  /** Begins a statement. */
  public void reset() {
    readings.clear();
    refusal = null;
  }

  /** The bits of a key that hold its parameter's number. */
  public static final int PARAMETER_BITS = 16;

  /** Notes how a parameter was read for one row. All notes with the same key must agree. */
  public void read(int key, int bits) {
    if (bits != 0 && readings.merge(key, bits, (one, other) -> one | other) == (TEXT | NUMBER)) {
      refusal =
          "$%s has no type, and matches other rows as text than as a number; CAST it, as +CAST($%1$s AS TEXT) or +CAST($%1$s AS NUMERIC)"
              .formatted(key % (1 << PARAMETER_BITS));
    }
  }

  /** Compares two texts in UTF-8. A collation has no way to fail by itself. */
  public int compare(TimeCollation collation, byte[] left, byte[] right) {
    return collation.compare(
        left,
        right,
        collation == TimeCollation.TROUPE_TIME_TEXT ? this::sortsTwoWays : this::lacksZone);
  }

  private void sortsTwoWays(String both) {
    refusal =
        "'"
            + both
            + "' sort otherwise as text than as times, and the column is text;"
            + " CAST it, as CAST(value AS TEXT) or CAST(value AS TIMESTAMPTZ)";
  }

  private void lacksZone(String time) {
    refusal =
        "the stored time '"
            + time
            + "' has no zone, and the answer depends on it;"
            + " SET stored_time_zone = utc if CURRENT_TIMESTAMP wrote it, or = local if it is the client's time";
  }

  /** Throws if the statement has met an ambiguity. The caller must then roll its writes back. */
  public void check() {
    if (refusal != null) {
      throw new SqlException(SqlException.Reason.REFUSED, refusal);
    }
  }
}
