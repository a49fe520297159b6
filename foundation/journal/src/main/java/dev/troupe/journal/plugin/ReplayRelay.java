package dev.troupe.journal.plugin;

import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.persistence.JournalProtocol;

/** Takes a replay in the place of the recovering actor, so that {@link Replays} can cancel it. */
final class ReplayRelay extends UntypedAbstractActor {
  private final Replays.Delivery delivery;

  private ReplayRelay(Replays.Delivery delivery) {
    this.delivery = delivery;
  }

  static Props props(Replays.Delivery delivery) {
    return Props.create(ReplayRelay.class, () -> new ReplayRelay(delivery));
  }

  @Override
  public void onReceive(Object message) {
    if (!delivery.send(message, !(message instanceof JournalProtocol.ReplayedMessage))) {
      context().stop(self());
    }
  }

  @Override
  public void postStop() {
    delivery.close();
  }
}
