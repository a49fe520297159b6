package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.AskVersion;
import dev.troupe.craq.CraqMessage.Forward;
import dev.troupe.craq.CraqMessage.Poll;
import dev.troupe.craq.CraqMessage.Version;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * The last member. A write is committed when it is on this member's disk, so a member that becomes
 * the tail commits what it holds before it reads (CR §3.1).
 */
final class Tail extends Member {
  private final Predecessor predecessor = new Predecessor(this);
  private final Committer committer = new Committer(this);

  Tail(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<Input> receives(ReceiveBuilder<Input> builder) {
    return committer
        .receives(builder.onMessage(Forward.class, stay(predecessor::onForward)))
        .onMessage(AskVersion.class, stay(this::onAskVersion))
        .onMessage(Poll.class, stay(predecessor::onPoll));
  }

  @Override
  void onEntry() {
    onDurable();
    beginReading(true);
  }

  @Override
  void onDurable() {
    committer.commit();
    predecessor.acknowledge();
  }

  private void onAskVersion(AskVersion ask) {
    long committed = log.committed();
    if (host.mayRead(chain.number(), epoch())) {
      send(ask.node(), new Version(epoch(), ask.id(), committed));
    }
  }
}
