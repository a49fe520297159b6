package dev.troupe.bench.redis;

import java.util.List;
import java.util.Locale;

/** How a store holds many elements: as keys, or in one collection that redis-benchmark knows. */
public enum Shape {
  STRING,
  HASH,
  LIST,
  ZSET;

  /** As {@code TYPE} calls it. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The collection's key; strings have many others. */
  String key() {
    return "my" + label();
  }

  /** The command that adds the element with this number. */
  List<String> add(int number, String value) {
    return switch (this) {
      case STRING -> List.of("SET", StoreClient.key(number), value);
      case HASH -> List.of("HSET", key(), element(number), value);
      case LIST -> List.of("LPUSH", key(), value);
      case ZSET -> List.of("ZADD", key(), Integer.toString(number), element(number));
    };
  }

  /**
   * A command that changes an element, and leaves as many.
   *
   * @param score for a sorted set, in which the element moves there
   */
  List<String> change(int number, String value, int score) {
    return switch (this) {
      case STRING, HASH -> add(number, value);
      case LIST -> List.of("RPOPLPUSH", key(), key());
      case ZSET -> List.of("ZADD", key(), Integer.toString(score), element(number));
    };
  }

  /** The command that counts the elements. */
  List<String> count() {
    return switch (this) {
      case STRING -> List.of("DBSIZE");
      case HASH -> List.of("HLEN", key());
      case LIST -> List.of("LLEN", key());
      case ZSET -> List.of("ZCARD", key());
    };
  }

  private static String element(int number) {
    return String.format(Locale.ROOT, "element:%012d", number);
  }
}
