package dev.troupe.raft.script;

/**
 * Ends a script that would have gone on in Redis: it has met a limit or a missing feature. No
 * script can catch or forge it, so the caller can rely on it to undo the script's writes.
 */
public final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  private Refusal(String error) {
    super(error, null, false, false);
  }

  static Refusal tooLarge(String why) {
    return new Refusal("TOOLARGE " + why);
  }

  static Refusal unsupported(String why) {
    return new Refusal("UNSUPPORTED " + why);
  }

  /** The same with more text behind it. */
  Refusal at(String position) {
    return new Refusal(getMessage() + position);
  }

  /** As an error in RESP. */
  public byte[] reply() {
    return ReplyWriter.error(getMessage());
  }
}
