package dev.troupe.vmft.copy;

import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.VmMessage.Diverged;
import org.apache.pekko.actor.typed.Behavior;

/** A backup that differs from its primary must never go live. It has the arbiter replace it. */
final class Differing extends CopyState {
  Differing(Copy copy, String how) {
    super(copy);
    LOG.error(
        "The backup of guest {} differs from its primary, and is replaced: {}",
        copy.guest.name(),
        how);
    copy.checkpointer.distrust();
    tellArbiter();
  }

  @Override
  Behavior<CopyInput> onTick() {
    tellArbiter();
    return this;
  }

  private void tellArbiter() {
    host.sendToArbiter(new Diverged(copy.guest.id(), copy.id, copy.epoch));
  }

  @Override
  Behavior<CopyInput> suspend() {
    return halted("it differs");
  }
}
