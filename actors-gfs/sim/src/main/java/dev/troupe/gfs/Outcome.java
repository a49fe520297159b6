package dev.troupe.gfs;

import dev.troupe.net.Failures;
import java.util.EnumSet;
import java.util.Set;

/** How a call of a user has ended. */
enum Outcome {
  /** It is done. */
  DONE,
  /** It is surely not done, as something about the request is wrong. */
  REFUSED,
  /** Nobody knows. */
  UNKNOWN;

  private static final Set<Refusal> SURE =
      EnumSet.of(
          Refusal.NOT_FOUND,
          Refusal.ALREADY_EXISTS,
          Refusal.NOT_A_FOLDER,
          Refusal.IS_A_FOLDER,
          Refusal.NOT_EMPTY,
          Refusal.BAD_REQUEST);

  static Outcome of(Throwable failure) {
    if (failure == null) {
      return DONE;
    }
    return SURE.contains(why(failure)) ? REFUSED : UNKNOWN;
  }

  /** Null if it was no refusal of the file system's. */
  static Refusal why(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    return cause instanceof GfsException refused ? refused.why() : null;
  }
}
