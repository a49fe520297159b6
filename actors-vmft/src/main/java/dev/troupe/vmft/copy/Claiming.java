package dev.troupe.vmft.copy;

import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.VmMessage.Claim;
import dev.troupe.vmft.protocol.VmMessage.Stage;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A copy wants to go on alone (§2.3). It first executes all of the log that it has, and then asks
 * for the test-and-set of its epoch. Until the arbiter has decided, it puts nothing out.
 */
final class Claiming extends CopyState {
  private final boolean suspects;

  /** Null until the machine has come to rest. */
  private Primary.Start start;

  Claiming(Copy copy, boolean suspects) {
    super(copy);
    this.suspects = suspects;
    Vm vm = copy.vm;
    copy.submit(
        this,
        () -> new Primary.Start(vm.view(vm.card.unconfirmed()), vm.card.ended()),
        atRest -> {
          start = atRest;
          return follow();
        });
  }

  @Override
  Behavior<CopyInput> onRecord() {
    if (start == null) {
      return this;
    }
    if (CopyRules.hasWon(copy.guest, copy.id, copy.epoch)) {
      copy.epoch = copy.guest.epoch();
      LOG.info("Guest {} is live here in epoch {}", copy.guest.name(), copy.epoch);
      return new Primary(copy, start).follow();
    }
    host.sendToArbiter(new Claim(copy.guest.id(), copy.id, copy.epoch, suspects));
    return this;
  }

  @Override
  Behavior<CopyInput> onTick() {
    String detail = start == null ? "executing the rest of the log" : "waiting for the arbiter";
    copy.report(Stage.CLAIMING, detail, Figures.NONE);
    return follow();
  }
}
