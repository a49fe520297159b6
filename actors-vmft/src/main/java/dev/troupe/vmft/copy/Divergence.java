package dev.troupe.vmft.copy;

/** A copy has not come to the state that its log describes. */
final class Divergence extends RuntimeException {
  private static final long serialVersionUID = 1;

  Divergence(String how) {
    super(how, null, false, false);
  }
}
