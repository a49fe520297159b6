package dev.troupe.craq.memcached;

import dev.troupe.craq.Expiry;
import dev.troupe.craq.Key;
import dev.troupe.craq.MetaCraq;
import dev.troupe.craq.Result;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One command of either protocol, or one key of a {@code get}.
 *
 * @param key null unless the access is to one key
 * @param bytes of the value that it brings
 * @param silent whether its reply hides even a failure
 */
record Request<T>(
    Access access,
    Key key,
    int bytes,
    Function<MetaCraq, CompletionStage<T>> call,
    Reply<T> reply,
    boolean silent) {

  /** memcached reads a larger number of seconds as a time since 1970. */
  private static final long LONGEST_RELATIVE = Duration.ofDays(30).toSeconds();

  /** What it does with the items. */
  enum Access {
    NONE,
    KEY,
    /** A key of a {@code get} behind its first. */
    FURTHER_KEY,
    ALL,
    /** None, and the connection ends with its reply. */
    CLOSE
  }

  /** Writes the answer. A connection calls its replies in the order of their requests. */
  interface Reply<T> {
    /** The failure is null if the call has an answer. */
    void write(ByteBuf out, T answer, Throwable failure);
  }

  Request(
      Access access,
      Key key,
      int bytes,
      Function<MetaCraq, CompletionStage<T>> call,
      Reply<T> reply) {
    this(access, key, bytes, call, reply, false);
  }

  Request<T> silentIf(boolean noreply) {
    return new Request<>(access, key, bytes, call, reply, noreply);
  }

  static Request<Result> delete(Key key, Reply<Result> reply) {
    return new Request<>(Access.KEY, key, 0, craq -> craq.delete(key), reply);
  }

  static Request<Void> answer(Consumer<ByteBuf> reply) {
    return withoutCall(Access.NONE, reply);
  }

  static Request<Void> close(Consumer<ByteBuf> reply) {
    return withoutCall(Access.CLOSE, reply);
  }

  private static Request<Void> withoutCall(Access access, Consumer<ByteBuf> reply) {
    return new Request<>(
        access,
        null,
        0,
        craq -> CompletableFuture.completedFuture(null),
        (out, answer, failure) -> reply.accept(out));
  }

  static Request<Void> flush(long exptime, Reply<Void> reply) {
    Expiry when = exptime == 0 ? Expiry.NOW : expiry(exptime);
    return new Request<>(Access.ALL, null, 0, craq -> craq.flushAll(when), reply);
  }

  static Expiry expiry(long exptime) {
    if (exptime == 0) {
      return Expiry.NEVER;
    }
    return exptime <= LONGEST_RELATIVE
        ? Expiry.after(Duration.ofSeconds(exptime))
        : Expiry.at(Instant.ofEpochSecond(exptime));
  }

  /** Calls that overlap take effect in any order, so those whose order shows must not overlap. */
  boolean mustFollow(Request<?> earlier, boolean acrossKeys) {
    if ((acrossKeys && access != Access.FURTHER_KEY)
        || access == Access.ALL
        || earlier.access == Access.ALL) {
      return true;
    }
    return key != null && key.equals(earlier.key);
  }
}
