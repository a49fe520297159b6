package dev.troupe.craq;

import org.apache.pekko.annotation.InternalApi;

/**
 * The answer to a write. Unless the status is {@code DONE}, the write has changed nothing.
 *
 * @param token of the item that the write has left, or 0
 * @param number the counter's new value after an increment or decrement, unsigned; else 0
 */
public record Result(Status status, long token, long number) {
  /** Whether the write was done, or why not. */
  public enum Status {
    DONE,
    /** The write needs an item, and the key has none. */
    NOT_FOUND,
    /** {@code add} has met an item, or the item has another token. */
    EXISTS,
    /** The value is no decimal number below 2<sup>64</sup>. */
    NOT_A_NUMBER,
    /** The value would have more than {@link Item#MAX_BYTES}. */
    TOO_LARGE,
    /** The disk of one of the chain's members is full. */
    NO_ROOM
  }

  @InternalApi
  public static Result of(Status status) {
    return new Result(status, 0, 0);
  }

  /** Whether the status is {@code DONE}. */
  public boolean isDone() {
    return status == Status.DONE;
  }

  /**
   * Returns this result if the write was done.
   *
   * @throws IllegalStateException with the status otherwise
   */
  public Result orThrow() {
    if (!isDone()) {
      throw new IllegalStateException("the write was refused: " + status);
    }
    return this;
  }
}
