package dev.troupe.craq.chain;

import dev.troupe.craq.CraqSettings;
import dev.troupe.craq.protocol.CraqMessage;
import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Sign;
import dev.troupe.craq.protocol.Write;
import java.util.List;

/**
 * A member's way to the next one. It offers writes at once, so that both sync side by side, and
 * confirms them when they are stable. It forwards the stable writes that were not offered or got
 * lost.
 */
final class Successor {
  /**
   * How long a node has made no progress. It outlives an epoch, so a pause hides no stall. It
   * counts ticks, so that a member does not blame its own standstill on the successor.
   */
  static final class Stall {
    private String node;
    private long ticks;

    void forget() {
      node = null;
    }
  }

  private final Member member;
  private final ChainLog log;
  private final Stall stall;
  private final String node;
  private boolean takesOffers;
  private long sent;
  private long offered;
  private long sentAsBulk;
  private long itsDurable;
  private long polls;
  private long resentAtPoll;
  private long committedAtTick;
  private long sentAtTick;

  Successor(Member member) {
    this.member = member;
    this.log = member.log;
    this.stall = member.replica.stall;
    this.node = member.neighbour(1);
    this.sent = log.stable();
    if (!node.equals(stall.node)) {
      stall.node = node;
      progress();
    }
  }

  void forward() {
    sent = Math.max(sent, log.committed());
    if (Math.min(offered, log.stable()) > sent) {
      sent = Math.min(offered, log.stable());
      poll(/* quiet= */ true);
    }
    while (sent < log.stable()) {
      List<Write> batch =
          Write.batch(log.between(sent, log.stable()), member.host.settings().batchBytes());
      sent += batch.size();
      if (Write.size(batch) > CraqMessage.BULK_BYTES) {
        sentAsBulk = sent;
      }
      member.send(node, new Forward(member.epoch(), batch, isBulk()));
    }
    offered = Math.max(offered, sent);
    if (mayOffer()) {
      offer();
    }
  }

  /** Bulk is not offered, because it could overtake a small offer, and would then travel twice. */
  private void offer() {
    List<Write> batch = Write.batch(log.between(offered, log.last()), CraqMessage.BULK_BYTES);
    if (!isBulk() && Write.size(batch) < CraqMessage.BULK_BYTES) {
      offered = log.last();
      member.send(node, new Offer(member.epoch(), batch));
    }
  }

  /**
   * A term's first write is never offered, because the successor could not tell what it follows.
   */
  private boolean mayOffer() {
    return takesOffers
        && offered < log.last()
        && log.termAt(offered) != 0
        && log.termAt(offered) == log.termAt(log.last());
  }

  /** What follows bulk takes its path, so that it does not overtake. */
  private boolean isBulk() {
    return sentAsBulk > log.committed();
  }

  /** A new successor answers with what it lacks, which mends the loss of a middle (CR §3.1). */
  void poll() {
    poll(/* quiet= */ false);
  }

  private void poll(boolean quiet) {
    sent = Math.max(sent, log.committed());
    member.send(
        node,
        new Poll(
            member.epoch(), ++polls, sent, isBulk(), log.termAt(sent), log.committed(), quiet));
  }

  void onAck(Ack ack) {
    takesOffers = !member.chain.paused();
    if (ack.durable() > itsDurable || ack.durable() >= sent) {
      itsDurable = ack.durable();
      progress();
    }
    if (ack.lacking() > resentAtPoll) { // an earlier poll says nothing about what was sent again
      resentAtPoll = polls;
      long from = Math.min(sent, Math.max(ack.last(), log.committed()));
      member.host.meters().resent.add(sent - from);
      sent = from;
      offered = from;
      forward();
    }
  }

  void onTick() {
    stall.ticks++;
    if (log.committed() >= sent) {
      progress();
    }
    if (log.isInDoubt() || (log.committed() == committedAtTick && log.committed() < sentAtTick)) {
      poll();
    }
    committedAtTick = log.committed();
    sentAtTick = sent;
  }

  private void progress() {
    stall.ticks = 0;
  }

  /** Only the manager decides what follows from it. */
  Sign sign() {
    CraqSettings settings = member.host.settings();
    boolean stalled = stall.ticks > settings.maxStall().dividedBy(settings.tick());
    return stalled ? Sign.SUCCESSOR_STALLED : Sign.NONE;
  }
}
