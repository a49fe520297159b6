package dev.troupe.craq;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The client, with memcached's commands. All calls on a key are linearizable, and a write is on the
 * disks of its whole chain before its stage completes.
 *
 * <p>Any thread may call. Calls that overlap take effect in any order, so wait for one before you
 * make the next if their order matters. A stage fails with {@link CraqException}. It completes on a
 * thread that the chains' members use, so what you attach to it must not block. Do not change an
 * array that you have handed in.
 */
public interface Craq {
  /**
   * Reads an item with its token. If this node has a clean copy, the caller's thread reads it from
   * the local store, and the stage is complete on return.
   */
  CompletionStage<Optional<Item>> get(Key key);

  /** Stores a value. */
  CompletionStage<Result> set(Key key, byte[] value, int flags, Expiry expiry);

  /** Stores a value without flags that never expires. */
  default CompletionStage<Result> set(Key key, byte[] value) {
    return set(key, value, 0, Expiry.NEVER);
  }

  /** Stores a value if the key has none; else {@code EXISTS}. */
  CompletionStage<Result> add(Key key, byte[] value, int flags, Expiry expiry);

  /** Stores a value if the key has one; else {@code NOT_FOUND}. */
  CompletionStage<Result> replace(Key key, byte[] value, int flags, Expiry expiry);

  /** Stores a value if the item still has this token; else {@code EXISTS} or {@code NOT_FOUND}. */
  default CompletionStage<Result> cas(Key key, byte[] value, int flags, Expiry expiry, long token) {
    return ifToken(token).set(key, value, flags, expiry);
  }

  /** Adds bytes behind a value, and keeps its flags and expiry; else {@code NOT_FOUND}. */
  CompletionStage<Result> append(Key key, byte[] bytes);

  /** Adds bytes before a value, and keeps its flags and expiry; else {@code NOT_FOUND}. */
  CompletionStage<Result> prepend(Key key, byte[] bytes);

  /** Adds to a decimal value, modulo 2<sup>64</sup>. All numbers are unsigned. */
  CompletionStage<Result> increment(Key key, long delta);

  /** The same, but a key without an item gets {@code initial} and this expiry. */
  CompletionStage<Result> increment(Key key, long delta, long initial, Expiry expiry);

  /** Subtracts from a decimal value, and stops at 0. */
  CompletionStage<Result> decrement(Key key, long delta);

  /** The same, but a key without an item gets {@code initial} and this expiry. */
  CompletionStage<Result> decrement(Key key, long delta, long initial, Expiry expiry);

  /** Deletes an item; else {@code NOT_FOUND}. */
  CompletionStage<Result> delete(Key key);

  /** Gives an item a new expiry, and keeps its token; else {@code NOT_FOUND}. */
  CompletionStage<Result> touch(Key key, Expiry expiry);

  /** Reads an item, and gives it a new expiry. */
  CompletionStage<Optional<Item>> getAndTouch(Key key, Expiry expiry);

  /**
   * Deletes all items that exist at this time, and replaces an earlier call that still waits for
   * its time. Each chain does so by itself, so the call is not atomic.
   *
   * @param when {@link Expiry#NOW} for at once; {@link Expiry#NEVER} only cancels the earlier call
   */
  CompletionStage<Void> flushAll(Expiry when);

  /**
   * A client whose calls that return a {@link Result} act only on an item with this token. Else
   * they answer {@code EXISTS}, or {@code NOT_FOUND} if there is no item.
   */
  Craq ifToken(long token);
}
