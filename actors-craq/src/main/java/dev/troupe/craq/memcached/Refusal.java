package dev.troupe.craq.memcached;

/** Ends the parsing of a command line. Its message is the error for the client. */
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Whether the command is well formed, and only exceeds a limit. */
  final boolean ofLimit;

  private Refusal(String line, boolean ofLimit) {
    super(line, null, false, false);
    this.ofLimit = ofLimit;
  }

  static Refusal malformed(String line) {
    return new Refusal(line, false);
  }

  static Refusal beyondLimit(String line) {
    return new Refusal(line, true);
  }
}
