package dev.troupe.vmft.wasm;

/** Ends a guest. The message is the reason that its operator reads. */
final class Trap extends RuntimeException {
  private static final long serialVersionUID = 1;

  Trap(String reason) {
    super(reason, null, false, false);
  }
}
