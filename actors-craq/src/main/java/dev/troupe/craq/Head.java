package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Ack;
import dev.troupe.craq.CraqMessage.Read;
import dev.troupe.craq.CraqMessage.Request;
import dev.troupe.craq.CraqMessage.Sign;
import dev.troupe.craq.CraqMessage.Version;
import dev.troupe.craq.Store.Durability;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * The first member. It decides and numbers each write, and sends it on once (CR §3). A member that
 * becomes the head goes on behind the last write that it has.
 */
final class Head extends Member {
  private final Sequencer sequencer = new Sequencer(this);
  private final Successor successor = new Successor(this);
  private final DirtyReads reads = new DirtyReads(this);

  Head(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<Input> receives(ReceiveBuilder<Input> builder) {
    return builder
        .onMessage(Request.class, stay(sequencer::onRequest))
        .onMessage(Ack.class, stay(this::onAck))
        .onMessage(Read.class, stay(reads::onRead))
        .onMessage(Version.class, stay(this::onVersion));
  }

  @Override
  void onEntry() {
    successor.poll();
    beginReading(false);
  }

  @Override
  void onDurable() {
    successor.forward();
  }

  private void onAck(Ack ack) {
    commit(ack.committed());
    successor.onAck(ack);
  }

  private void onVersion(Version version) {
    commit(version.committed());
    reads.onVersion(version);
  }

  private void commit(long number) {
    if (number > log.committed()) {
      log.commit(number, Durability.UNLOGGED);
      reads.onCommitted();
    }
  }

  @Override
  void onTick() {
    sequencer.onTick();
    successor.onTick();
  }

  @Override
  Sign sign() {
    return successor.sign();
  }
}
