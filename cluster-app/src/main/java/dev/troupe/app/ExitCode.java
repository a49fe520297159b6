package dev.troupe.app;

/** Exit statuses of all commands; scripts rely on them. */
public final class ExitCode {
  /** All is well. */
  public static final int OK = 0;

  /** The command failed; for {@code kv get} and its like, the key is missing. */
  public static final int FAILED = 1;

  /** Wrong usage, or a bad setting; the message names it. */
  public static final int USAGE = 2;

  /**
   * A node is unreachable, a group has no leader that serves, or a service is not ready or has lost
   * data.
   */
  public static final int DEGRADED = 3;

  /** Nobody answers. */
  public static final int NOBODY = 4;

  /** All data can be read, but replicas are missing or badly placed. */
  public static final int AT_RISK = 5;

  private ExitCode() {}
}
