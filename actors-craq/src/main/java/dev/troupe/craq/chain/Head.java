package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.MemberInput;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * The first member. It decides and numbers each write, and sends it on once (CR §3). A member that
 * becomes the head goes on behind the last write that it has.
 */
final class Head extends Forwarding {
  private final Sequencer sequencer = new Sequencer(this);

  Head(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return super.receives(builder.onMessage(Request.class, stay(sequencer::onRequest)));
  }

  @Override
  void onEntry() {
    sequencer.onEntry();
    super.onEntry();
    onProgress(); // in a pause no new write would send on the recovered ones
  }

  @Override
  long idleNanos() {
    return Math.min(super.idleNanos(), sequencer.idleNanos());
  }

  @Override
  void onTick() {
    sequencer.onTick();
    super.onTick();
  }
}
