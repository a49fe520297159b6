package dev.troupe.mapreduce;

import org.apache.pekko.annotation.InternalApi;

/** A job was not taken, is not known, or nobody has answered; the message says why. */
public final class JobRefusedException extends RuntimeException {

  /** Tells a client to wait on: a tree of very many folders takes longer than its time limit. */
  @InternalApi public static final String PLANNING = "the job's input is still being listed";

  private static final long serialVersionUID = 1L;

  private final boolean again;

  @InternalApi
  public JobRefusedException(boolean again, String message) {
    super(message);
    this.again = again;
  }

  /** Whether the same may be granted later: nobody has answered, or too much is going on. */
  public boolean mayAskAgain() {
    return again;
  }
}
