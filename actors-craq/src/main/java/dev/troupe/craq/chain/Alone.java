package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.MemberInput;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** The only member, which is head and tail at once. */
final class Alone extends Member {
  private final Sequencer sequencer = new Sequencer(this);
  private final Committer committer = new Committer(this);

  Alone(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return committer.receives(builder.onMessage(Request.class, stay(sequencer::onRequest)));
  }

  @Override
  void onEntry() {
    sequencer.onEntry();
    committer.commit();
    beginReading(true);
  }

  @Override
  void onProgress() {
    committer.commit();
  }

  @Override
  long idleNanos() {
    return sequencer.idleNanos();
  }

  @Override
  void onTick() {
    sequencer.onTick();
  }
}
