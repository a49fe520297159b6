package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.MemberInput;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A member between two others. Writes pass it towards the tail, and acknowledgements back. */
final class Middle extends Forwarding {
  private final Predecessor predecessor = new Predecessor(this);

  Middle(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return super.receives(builder.onMessage(Forward.class, stay(predecessor::onForward)))
        .onMessage(Offer.class, stay(predecessor::onOffer))
        .onMessage(Poll.class, stay(predecessor::onPoll));
  }

  @Override
  void onCommitted() {
    predecessor.acknowledge();
  }
}
