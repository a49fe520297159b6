package dev.troupe.raft.typed;

import java.io.Serializable;

/** A counter that throws instead of falling below zero, in three versions. */
final class Counter {
  static final String CONFIG =
      "pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }\n";

  record Add(long amount) implements RaftRequest<Long>, Serializable {}

  record Times(long factor) implements RaftRequest<Long>, Serializable {}

  record Other(Object value) implements RaftRequest<Object>, Serializable {}

  enum Get implements RaftRequest<Long> {
    INSTANCE
  }

  static final RaftBehavior<Long> OLD =
      RaftBehavior.of("counter", 0L)
          .onCommand(Add.class, (count, add) -> become(count + add.amount()))
          .onQuery(Get.class, (count, get) -> count);

  static final RaftBehavior<Long> NEW =
      OLD.onCommand(Times.class, (count, times) -> become(count * times.factor()));

  static final RaftBehavior<Long> WITH_FEE =
      RaftBehavior.of("counter", 0L)
          .onCommand(Add.class, (count, add) -> become(count + add.amount() - 1))
          .onQuery(Get.class, (count, get) -> count);

  private Counter() {}

  private static RaftEffect<Long, Long> become(long count) {
    if (count < 0) {
      throw new IllegalArgumentException("below zero");
    }
    return RaftEffect.of(count, count);
  }
}
