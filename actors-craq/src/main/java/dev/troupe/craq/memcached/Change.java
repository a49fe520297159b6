package dev.troupe.craq.memcached;

import dev.troupe.craq.Craq;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import java.util.concurrent.CompletionStage;

/** The commands that change one item. */
enum Change {
  SET,
  ADD,
  REPLACE,
  APPEND,
  PREPEND,
  DELETE,
  INCR,
  DECR,
  TOUCH;

  /** For the five that bring a value. */
  CompletionStage<Result> store(Craq craq, Key key, byte[] value, int flags, Expiry expiry) {
    return switch (this) {
      case SET -> craq.set(key, value, flags, expiry);
      case ADD -> craq.add(key, value, flags, expiry);
      case REPLACE -> craq.replace(key, value, flags, expiry);
      case APPEND -> craq.append(key, value);
      case PREPEND -> craq.prepend(key, value);
      default -> throw new IllegalStateException(this + " has no value");
    };
  }
}
