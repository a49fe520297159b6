package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Ack;
import dev.troupe.craq.CraqMessage.Forward;
import dev.troupe.craq.CraqMessage.Poll;
import dev.troupe.craq.CraqMessage.Read;
import dev.troupe.craq.CraqMessage.Sign;
import dev.troupe.craq.CraqMessage.Version;
import dev.troupe.craq.Store.Durability;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A member between two others. Writes pass it towards the tail, and acknowledgements back. */
final class Middle extends Member {
  private final Predecessor predecessor = new Predecessor(this);
  private final Successor successor = new Successor(this);
  private final DirtyReads reads = new DirtyReads(this);

  Middle(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<Input> receives(ReceiveBuilder<Input> builder) {
    return builder
        .onMessage(Forward.class, stay(predecessor::onForward))
        .onMessage(Ack.class, stay(this::onAck))
        .onMessage(Read.class, stay(reads::onRead))
        .onMessage(Version.class, stay(this::onVersion))
        .onMessage(Poll.class, stay(predecessor::onPoll));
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
      predecessor.acknowledge();
      reads.onCommitted();
    }
  }

  @Override
  void onTick() {
    successor.onTick();
  }

  @Override
  Sign sign() {
    return successor.sign();
  }
}
