package dev.troupe.tx;

/** What an operator may decide in the place of a site that is gone. Each can break atomicity. */
public enum Resolution {
  /** For a participant in doubt. */
  COMMIT,
  /** For a participant in doubt. */
  ABORT,
  /** For the coordinator: it waits for no more acknowledgements. */
  FORGET
}
