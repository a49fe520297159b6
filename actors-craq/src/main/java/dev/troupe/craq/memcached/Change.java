package dev.troupe.craq.memcached;

import dev.troupe.craq.Craq;
import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import java.util.OptionalLong;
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

  /**
   * For the five that bring a value. As in memcached, an unconditional set that is refused deletes
   * the old value, which its client knows to be outdated.
   */
  CompletionStage<Result> store(
      Craq craq, OptionalLong token, Key key, byte[] value, int flags, Expiry expiry) {
    Craq client = token.isPresent() ? craq.ifToken(token.getAsLong()) : craq;
    CompletionStage<Result> stored = call(client, key, value, flags, expiry);
    if (this != SET || token.isPresent()) {
      return stored;
    }
    return stored.thenCompose(
        result -> result.isDone() ? stored : craq.delete(key).thenApply(deleted -> result));
  }

  private CompletionStage<Result> call(Craq craq, Key key, byte[] value, int flags, Expiry expiry) {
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
