package dev.troupe.tx;

import dev.troupe.net.ResendBackoff;

/**
 * Backs off a participant's inquiries while the coordinator is silent. Nothing announces a new
 * coordinator, and transactions in doubt hold locks, so the first inquiry of each tick always goes.
 */
final class InquiryBackoff {
  private final ResendBackoff backoff = new ResendBackoff();
  private boolean allAreDue;
  private boolean probed;

  /** Comes before the inquiries of a tick. */
  void onTick() {
    if (!probed) {
      backoff.reset();
    }
    allAreDue = backoff.tick();
    probed = false;
  }

  /** Says whether the next inquiry of this tick is sent. */
  boolean admit() {
    boolean admitted = allAreDue || !probed;
    probed = true;
    return admitted;
  }

  void onMessage(TxMessage message) {
    if (message instanceof TxMessage.Commit || message instanceof TxMessage.Abort) {
      backoff.reset();
    }
  }
}
