package dev.troupe.mapreduce.task.type;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Orders the keys of a map: by their own order, or else by their parts, as a record has none. */
public enum MapKeyOrder implements Comparator<Object> {
  INSTANCE;

  /** A copy in this order; throws if that cannot tell two keys apart. */
  public static SortedMap<Object, Object> sorted(Map<?, ?> map) {
    SortedMap<Object, Object> sorted = new TreeMap<>(INSTANCE);
    sorted.putAll(map);
    if (sorted.size() < map.size()) {
      throw new IllegalArgumentException(
          "a map has two keys of equal value, such as 1.5 and 1.50, so it would lose an entry");
    }
    return sorted;
  }

  @Override
  @SuppressWarnings("unchecked") // A map's keys have one type.
  public int compare(Object one, Object other) {
    if (one instanceof Comparable) {
      return ((Comparable<Object>) one).compareTo(other);
    } else if (one instanceof byte[] bytes) {
      return Arrays.compareUnsigned(bytes, (byte[]) other);
    }
    Iterator<?> these = parts(one);
    Iterator<?> those = parts(other);
    while (these.hasNext() && those.hasNext()) {
      int order = compare(these.next(), those.next());
      if (order != 0) {
        return order;
      }
    }
    return Boolean.compare(these.hasNext(), those.hasNext());
  }

  private static Iterator<?> parts(Object key) {
    if (key instanceof Iterable<?> list) {
      return list.iterator();
    } else if (key instanceof Optional<?> optional) {
      return optional.stream().iterator();
    } else if (key instanceof Map<?, ?> map) {
      return sorted(map).entrySet().stream()
          .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
          .iterator();
    }
    RecordAccess access = RecordAccess.of(key.getClass());
    return IntStream.range(0, access.size()).mapToObj(i -> access.get(key, i)).iterator();
  }
}
