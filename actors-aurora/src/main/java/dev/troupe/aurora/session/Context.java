package dev.troupe.aurora.session;

import dev.troupe.aurora.engine.Variables;

/**
 * What a session is between two calls. Its own node keeps it, so that it outlives the writer.
 *
 * @param seen the LSN of a durable state that no later read may lie before
 */
record Context(Phase phase, Variables variables, long seen) {
  static final Context INITIAL = new Context(Phase.NONE, Variables.INITIAL, 0);

  /** How far its transaction is. */
  enum Phase {
    NONE,
    /** After a deferred BEGIN, of which no other node knows yet. */
    BEGUN,
    READING,
    WRITING,
    FAILED;

    /** Whether a {@link Session} holds the transaction, and must get its next call. */
    boolean isHeld() {
      return this == READING || this == WRITING;
    }
  }

  Context in(Phase next) {
    return new Context(next, variables, seen);
  }

  Context with(Variables next) {
    return new Context(phase, next, seen);
  }

  Context having(long lsn) {
    return lsn <= seen ? this : new Context(phase, variables, lsn);
  }
}
