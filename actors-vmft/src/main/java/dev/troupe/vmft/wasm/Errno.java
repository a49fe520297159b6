package dev.troupe.vmft.wasm;

/** The results of system calls, as WASI numbers them. */
final class Errno {
  /** Ours, and never seen by a guest: it pauses, and makes the call again. */
  static final int BLOCKS = -1;

  static final int SUCCESS = 0;
  static final int AGAIN = 6;
  static final int BADF = 8;
  static final int CONNRESET = 15;
  static final int INVAL = 28;
  static final int MFILE = 33;
  static final int NOBUFS = 42;
  static final int NOTCONN = 53;
  static final int NOTSOCK = 57;
  static final int NOTSUP = 58;
  static final int PIPE = 64;
  static final int SPIPE = 70;

  private Errno() {}
}
