package dev.troupe.aurora.types;

import dev.troupe.aurora.SqlException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Fails a running statement whose answer depends on a type or a zone that nobody has stated. */
public final class AmbiguityCheck {
  /** The SQL function that passes its two arguments to {@link #read}, and gives 1. */
  public static final String FUNCTION = "troupe_read_as";

  /** The bit for a parameter that is read as text. */
  public static final int TEXT = 1;

  /** The bit for a parameter that is read as a number. */
  public static final int NUMBER = 2;

  private final Map<Integer, Integer> readings = new HashMap<>();
  private final Map<ZoneOffset, LocalDateTime> offsets = new TreeMap<>();
  private String refusal;

  /** Begins a statement. */
  public void reset() {
    readings.clear();
    offsets.clear();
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

  /**
   * Notes a TIMESTAMP whose offset is dropped. The times of one place keep their order without it,
   * but those of several places may have been meant as moments.
   */
  public void written(TimeText time) {
    if (time.zone() != null
        && offsets.putIfAbsent(time.zone(), time.local()) == null
        && offsets.size() > 1
        && ZoneId.getAvailableZoneIds().stream().map(ZoneId::of).noneMatch(this::hasOffsets)) {
      refusal =
          "a TIMESTAMP has the offsets %s; SET stored_time_zone = utc to compare the moments, or = local to ignore offsets as PostgreSQL does"
              .formatted(offsets.keySet());
    }
  }

  private boolean hasOffsets(ZoneId zone) {
    return offsets.entrySet().stream()
        .allMatch(it -> zone.getRules().isValidOffset(it.getValue(), it.getKey()));
  }

  /** Throws if the statement has met an ambiguity. The caller must then roll its writes back. */
  public void check() {
    if (refusal != null) {
      throw new SqlException(SqlException.Reason.REFUSED, refusal);
    }
  }
}
