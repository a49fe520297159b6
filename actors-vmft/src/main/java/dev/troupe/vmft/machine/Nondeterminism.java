package dev.troupe.vmft.machine;

/**
 * The results that are not deterministic (§2.1). The primary logs them with the machine's {@link
 * Machine#position}, and the backup reads them from the log.
 */
public interface Nondeterminism {
  /** Nanoseconds since 1970; never less than before, also after a takeover. */
  long clock();

  /** So many random bytes; at most 32, so that an entry of the log stays small. */
  byte[] random(int count);
}
