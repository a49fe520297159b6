package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import dev.troupe.craq.protocol.CraqMessage.Version;
import dev.troupe.craq.protocol.MemberInput;
import dev.troupe.craq.store.Store.Durability;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A member before the tail. It forwards writes, and learns from others which are committed. */
abstract sealed class Forwarding extends Member permits Head, Middle {
  private final Successor successor = new Successor(this);
  private final DirtyReads reads = new DirtyReads(this);

  Forwarding(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    return builder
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
  final void onProgress() {
    successor.forward();
  }

  /** The log's committed number has grown. */
  void onCommitted() {}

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
      onCommitted();
      reads.onCommitted();
    }
  }

  @Override
  void onTick() {
    successor.onTick();
    reads.ask(); // a query or its answer may be lost
  }

  @Override
  long idleNanos() {
    return reads.areWaiting() ? 0 : Alarm.NEVER;
  }

  @Override
  final Sign sign() {
    return successor.sign();
  }
}
