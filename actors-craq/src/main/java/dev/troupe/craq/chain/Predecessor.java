package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.Ack;
import dev.troupe.craq.protocol.CraqMessage.Forward;
import dev.troupe.craq.protocol.CraqMessage.Offer;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.Write;
import java.util.List;
import java.util.TreeMap;

/** A member's way to the one before: it takes writes in their order, and acknowledges them. */
final class Predecessor {
  private static final int MAX_AHEAD = 64;

  private final Member member;
  private final ChainLog log;
  private final String node;

  /** Batches by their first number, which wait for an earlier one. */
  private final TreeMap<Long, List<Write>> ahead = new TreeMap<>();

  Predecessor(Member member) {
    this.member = member;
    this.log = member.log;
    this.node = member.neighbour(-1);
  }

  /** An offer only ever extends the log, so a late one of a head that has crashed does no harm. */
  void onOffer(Offer offer) {
    Write first = offer.writes().get(0);
    if (first.number() == log.last() + 1 && first.term() == log.termAt(log.last())) {
      member.append(offer.writes());
      member.advance();
    }
  }

  void onForward(Forward forward) {
    ahead.put(forward.writes().get(0).number(), forward.writes());
    takeAhead();
    if (ahead.size() > MAX_AHEAD) {
      ahead.pollLastEntry();
    }
  }

  void onPoll(Poll poll) {
    log.confirm(poll.committed());
    if (poll.term() == 0 || holds(poll.sent(), poll.term())) {
      log.confirm(poll.sent());
    }
    takeAhead();
    boolean lacks = log.confirmed() < poll.sent();
    if (lacks || !poll.quiet()) {
      send(lacks ? poll.serial() : 0);
    }
  }

  private void takeAhead() {
    while (!ahead.isEmpty() && ahead.firstKey() <= log.confirmed() + 1) {
      take(ahead.pollFirstEntry().getValue());
    }
    member.advance();
  }

  private void take(List<Write> batch) {
    List<Write> fresh =
        batch.stream().dropWhile(write -> holds(write.number(), write.term())).toList();
    if (!fresh.isEmpty()) {
      if (fresh.get(0).number() <= log.last()) {
        log.truncate(fresh.get(0).number());
      }
      member.append(fresh);
    }
    log.confirm(batch.get(batch.size() - 1).number());
  }

  /** A write without a term was never offered, so its number is enough. */
  private boolean holds(long number, long term) {
    return number <= log.confirmed()
        || (number <= log.last() && (term == 0 || term == log.termAt(number)));
  }

  void acknowledge() {
    send(0);
  }

  private void send(long lacking) {
    member.send(
        node, new Ack(member.epoch(), log.confirmed(), log.stable(), log.committed(), lacking));
  }
}
