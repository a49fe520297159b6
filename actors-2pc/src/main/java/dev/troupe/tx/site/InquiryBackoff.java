package dev.troupe.tx.site;

import dev.troupe.net.ResendBackoff;
import dev.troupe.tx.protocol.TxMessage;

/**
 * Backs off a participant's inquiries while the coordinator is silent. Nothing announces a new
 * coordinator, and transactions in doubt hold locks, so the first inquiry of each tick always goes.
 */
public final class InquiryBackoff {
  private final ResendBackoff backoff = new ResendBackoff();
  private boolean allAreDue;
  private boolean probed;

  /** Comes before the inquiries of a tick. */
  public void onTick() {
    if (!probed) {
      backoff.reset();
    }
    allAreDue = backoff.tick();
    probed = false;
  }

  /** Says whether the next inquiry of this tick is sent. */
  public boolean admit() {
    boolean admitted = allAreDue || !probed;
    probed = true;
    return admitted;
  }

  public void onMessage(TxMessage message) {
    if (message instanceof TxMessage.Commit || message instanceof TxMessage.Abort) {
      backoff.reset();
    }
  }
}
