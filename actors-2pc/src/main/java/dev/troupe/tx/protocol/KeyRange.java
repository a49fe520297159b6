package dev.troupe.tx.protocol;

import dev.troupe.kryo.KryoMessage;
import java.util.NavigableSet;
import java.util.SortedMap;

/** The keys from one, which is included, to another, which is not. */
public record KeyRange(String from, String to) implements KryoMessage {
  public KeyRange {
    if (from.compareTo(to) > 0) {
      throw new IllegalArgumentException("the range from '" + from + "' ends before it begins");
    }
  }

  public static KeyRange of(String key) {
    return new KeyRange(key, key + '\0');
  }

  public boolean isOneKey() {
    return equals(of(from));
  }

  public <V> SortedMap<String, V> in(SortedMap<String, V> map) {
    return map.subMap(from, to);
  }

  public boolean hasAny(NavigableSet<String> keys) {
    String first = keys.ceiling(from);
    return first != null && first.compareTo(to) < 0;
  }
}
