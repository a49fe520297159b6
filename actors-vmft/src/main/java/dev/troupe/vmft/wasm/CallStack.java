package dev.troupe.vmft.wasm;

/**
 * How a guest leaves the JVM's stack in the middle of a system call, and comes back to make that
 * call again. While it is away it needs no thread, and its whole state can be copied (§3.1).
 */
interface CallStack {
  /** Starts or resumes the guest. Returns true when it has paused, false when it has ended. */
  boolean enter();

  /** Each system call begins with this. */
  default void entered() {}

  /** Whether the guest can pause in the present call, although that call does not block. */
  default boolean canPause() {
    return true;
  }

  /** Leaves the present call, which is that of this import. Its result will be ignored. */
  void pause(int function);

  /** What is needed to resume, beside memory and globals. Empty before the start. */
  byte[] saved();

  void restore(byte[] saved);
}
