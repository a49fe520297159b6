package dev.troupe.craq.memcached;

import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import java.util.function.Function;

/**
 * A parsed command line that a value follows.
 *
 * @param withValue null if the command is refused, and its value is to be skipped
 */
record Storage(int bytes, Function<byte[], Request<?>> withValue, Request<?> refusal) {
  static Storage accepted(int bytes, Function<byte[], Request<?>> withValue) {
    if (bytes > Item.MAX_BYTES) {
      throw Refusal.beyondLimit(Lines.TOO_LARGE);
    }
    return new Storage(bytes, withValue, null);
  }

  /**
   * Answers with the error.
   *
   * @param outdated the key of an unconditional set, or null; see {@link Change#store}
   */
  static Storage refused(int bytes, Refusal why, Key outdated, boolean quiet) {
    if (outdated == null || !why.ofLimit) {
      return new Storage(bytes, null, Lines.say(why.getMessage(), quiet));
    }
    Request<Result> delete =
        Request.delete(
            outdated,
            (out, result, failure) -> {
              if (!quiet) {
                Lines.line(out, failure == null ? why.getMessage() : Lines.serverError(failure));
              }
            });
    return new Storage(bytes, null, delete.silentIf(quiet));
  }

  static Storage ofUnknownLength(String error) {
    return new Storage(0, null, Lines.sayAndClose(error));
  }
}
