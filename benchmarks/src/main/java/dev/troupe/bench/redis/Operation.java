package dev.troupe.bench.redis;

import java.util.List;

/** The commands that the connections of a load send. */
public enum Operation {
  SET(Shape.STRING, "SET"),
  GET(Shape.STRING, "GET"),
  HSET(Shape.HASH, "HSET"),

  /** Fills a list and empties it again, because redis-benchmark cannot mix two commands. */
  QUEUE(Shape.LIST, "LPUSH", "RPOP"),
  ZADD(Shape.ZSET, "ZADD");

  private final Shape shape;
  private final String tests;

  Operation(Shape shape, String... tests) {
    this.shape = shape;
    this.tests = String.join(",", tests);
  }

  Shape shape() {
    return shape;
  }

  /** Of redis-benchmark, which runs them one after the other. */
  List<String> tests() {
    return List.of(tests.split(",", -1));
  }

  /** How many elements there are before and after a load. */
  int elements() {
    return this == QUEUE ? 0 : RedisPlan.KEYS;
  }
}
