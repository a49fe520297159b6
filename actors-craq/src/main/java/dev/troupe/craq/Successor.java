package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Ack;
import dev.troupe.craq.CraqMessage.Forward;
import dev.troupe.craq.CraqMessage.Poll;
import dev.troupe.craq.CraqMessage.Sign;
import java.util.List;

/** A member's way to the next one: it forwards what is durable, and sends lost writes again. */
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
  private long sent;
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
    this.sent = log.durable();
    if (!node.equals(stall.node)) {
      stall.node = node;
      progress();
    }
  }

  void forward() {
    while (sent < log.durable()) {
      List<Write> batch = Write.batch(log.durableAfter(sent), member.host.settings().batchBytes());
      sent = batch.get(batch.size() - 1).number();
      if (Write.size(batch) > CraqMessage.BULK_BYTES) {
        sentAsBulk = sent;
      }
      member.send(node, new Forward(member.epoch(), batch, isBulk()));
    }
  }

  /** What follows bulk takes its path, so that it does not overtake. */
  private boolean isBulk() {
    return sentAsBulk > log.committed();
  }

  /** A new successor answers with what it lacks, which mends the loss of a middle (CR §3.1). */
  void poll() {
    member.send(node, new Poll(member.epoch(), ++polls, sent, isBulk()));
  }

  void onAck(Ack ack) {
    if (ack.durable() > itsDurable || ack.durable() >= sent) {
      itsDurable = ack.durable();
      progress();
    }
    if (ack.lacking() > resentAtPoll) { // an earlier poll says nothing about what was sent again
      resentAtPoll = polls;
      long from = Math.min(sent, Math.max(ack.last(), log.committed()));
      member.host.meters().resent.add(sent - from);
      sent = from;
      forward();
    }
  }

  void onTick() {
    stall.ticks++;
    if (log.committed() >= sent) {
      progress();
    } else if (log.committed() == committedAtTick && log.committed() < sentAtTick) {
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
