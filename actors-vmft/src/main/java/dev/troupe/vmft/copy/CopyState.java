package dev.troupe.vmft.copy;

import dev.troupe.vmft.copy.Copy.Decided;
import dev.troupe.vmft.copy.Copy.Done;
import dev.troupe.vmft.copy.Copy.Failed;
import dev.troupe.vmft.copy.Copy.Signal;
import dev.troupe.vmft.protocol.CopyInput;
import dev.troupe.vmft.protocol.Guest.Phase;
import dev.troupe.vmft.protocol.Host;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a copy does in every state: it follows the arbiter, and halts when it has lost. */
abstract class CopyState extends AbstractBehavior<CopyInput> {
  static final Logger LOG = LoggerFactory.getLogger(Copy.class);

  final Copy copy;
  final Host host;

  CopyState(Copy copy) {
    super(copy.context);
    this.copy = copy;
    this.host = copy.host;
  }

  @Override
  public final Receive<CopyInput> createReceive() {
    return newReceiveBuilder()
        .onMessage(Done.class, done -> equals(done.owner()) ? done.then().get() : this)
        .onMessage(Decided.class, this::onDecided)
        .onMessage(Failed.class, failed -> onFailed(failed.cause()))
        .onMessageEquals(Signal.TICK, this::onTick)
        .onMessageEquals(Signal.LEAVE, this::onLeave)
        .onAnyMessage(this::onMessage)
        .onSignal(PostStop.class, stop -> onStop())
        .build();
  }

  abstract Behavior<CopyInput> onTick();

  /** The record still names this copy, and the guest is to run. */
  Behavior<CopyInput> onRecord() {
    return this;
  }

  Behavior<CopyInput> onMessage(CopyInput message) {
    return this;
  }

  /** The guest or the node stops in order. */
  Behavior<CopyInput> suspend() {
    return new Suspending(copy);
  }

  Behavior<CopyInput> onFailed(Throwable cause) {
    if (cause instanceof Divergence) {
      return new Differing(copy, cause.getMessage());
    }
    LOG.error("The copy of guest {} has failed", copy.guest.name(), cause);
    return Behaviors.stopped();
  }

  /** Acts on the newest record. */
  final Behavior<CopyInput> follow() {
    if (CopyRules.mustHalt(copy.guest, copy.id)) {
      return halted(copy.guest.hasEnded() ? "the guest has ended" : "the other copy goes on");
    }
    return copy.isLeaving || copy.guest.is(Phase.STOPPED) ? suspend() : onRecord();
  }

  /** The last state of a copy is the end of its actor. */
  final Behavior<CopyInput> halted(String why) {
    LOG.info("The copy of guest {} in epoch {} halts: {}", copy.guest.name(), copy.epoch, why);
    return Behaviors.stopped();
  }

  private Behavior<CopyInput> onDecided(Decided decided) {
    copy.guest = decided.guest();
    return follow();
  }

  private Behavior<CopyInput> onLeave() {
    copy.isLeaving = true;
    return follow();
  }

  private Behavior<CopyInput> onStop() {
    host.network().unregister(Host.nameOfCopy(copy.guest.id()));
    copy.halt();
    return this;
  }
}
