package dev.troupe.gfs.common;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/** Goes through a large map a part at a time, again and again. */
public final class Sweep {

  private final int max;
  private Long last;

  /** Takes at most so many entries at a time. */
  public Sweep(int max) {
    this.max = max;
  }

  /** The next part, in the order of the keys; at the end of the map it is shorter. */
  public <V> List<V> next(NavigableMap<Long, V> table) {
    NavigableMap<Long, V> rest = last == null ? table : table.tailMap(last, false);
    List<V> part = new ArrayList<>();
    for (var entry : rest.entrySet()) {
      if (part.size() == max) {
        return part;
      }
      part.add(entry.getValue());
      last = entry.getKey();
    }
    last = null;
    return part;
  }
}
