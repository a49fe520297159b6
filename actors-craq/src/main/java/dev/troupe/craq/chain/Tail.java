package dev.troupe.craq.chain;

import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.Caller;
import dev.troupe.craq.protocol.Command;
import dev.troupe.craq.protocol.CraqMessage.AskVersion;
import dev.troupe.craq.protocol.CraqMessage.Fetch;
import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Request;
import dev.troupe.craq.protocol.CraqMessage.Scan;
import dev.troupe.craq.protocol.CraqMessage.ToMember;
import dev.troupe.craq.protocol.CraqMessage.Version;
import dev.troupe.craq.protocol.MemberInput;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/**
 * The last member. A write is committed when it is on all members' disks, so a member that becomes
 * the tail commits what it holds before it reads (CR §3.1).
 *
 * <p>After a restart it cannot tell which of its writes it has committed. Until its predecessor has
 * confirmed or replaced them, it reads only clean keys.
 */
final class Tail extends Member {
  private static final Key ANY_KEY = Key.of(" ");

  private final Predecessor predecessor = new Predecessor(this);
  private final Committer committer = new Committer(this);
  private final long session = host.random().nextLong();

  Tail(Place place) {
    super(place);
  }

  @Override
  ReceiveBuilder<MemberInput> receives(ReceiveBuilder<MemberInput> builder) {
    builder.onMessage(ToMember.class, this::needsCertainty, repeatedLater -> this);
    return committer
        .receives(builder.onMessage(Forward.class, stay(predecessor::onForward)))
        .onMessage(AskVersion.class, stay(this::onAskVersion))
        .onMessage(Offer.class, stay(predecessor::onOffer))
        .onMessage(Poll.class, stay(predecessor::onPoll));
  }

  private boolean needsCertainty(ToMember message) {
    return log.isInDoubt()
        && (message instanceof Read read
            ? log.isDirty(read.key())
            : message instanceof AskVersion || message instanceof Scan || message instanceof Fetch);
  }

  @Override
  void onEntry() {
    committer.commit(); // what the former tail may have committed
    predecessor.acknowledge();
    beginReading(!log.isInDoubt());
    onTick();
  }

  @Override
  void onProgress() {
    if (log.stable() > log.committed()) {
      committer.commit();
      predecessor.acknowledge();
    }
    if (!replica.reader.isTail() && !log.isInDoubt()) {
      beginReading(true);
    }
  }

  /** Any write that passes the chain ends the doubt, and the head makes one of a read. */
  @Override
  void onTick() {
    if (log.isInDoubt()) {
      Caller caller = new Caller(host.node(), session, 1, 1, /* wantsItem= */ false);
      send(
          chain.head().node(),
          new Request(epoch(), caller, Command.of(Command.Op.GET, ANY_KEY, null)));
    }
  }

  @Override
  long idleNanos() {
    return Alarm.NEVER;
  }

  private void onAskVersion(AskVersion ask) {
    long committed = log.committed();
    if (host.mayRead(chain.number(), epoch())) {
      send(ask.node(), new Version(epoch(), ask.id(), committed));
    }
  }
}
