package dev.troupe.frangipani.vfs;

/**
 * An advisory lock on the bytes before {@code to}. Other kinds of locks than those of {@code fcntl}
 * lie at negative offsets, so that all share one stored form and never conflict.
 *
 * @param owner the kernel's number for a process or an open file
 * @param pid 0 for a process of another workstation
 */
public record ByteLock(long owner, int pid, Type type, long from, long to) {
  public static final long FLOCK = -2;
  static final long MAPPING = -4;

  /** The kind of lock that the owner asks for. */
  public enum Type {
    SHARED,
    EXCLUSIVE,
    NONE
  }

  /** A lock of {@code flock(2)}. */
  public static ByteLock flock(long owner, Type type) {
    return new ByteLock(owner, 0, type, FLOCK, FLOCK + 1);
  }

  static ByteLock mapping(long owner) {
    return new ByteLock(owner, 0, Type.SHARED, MAPPING, MAPPING + 1);
  }
}
