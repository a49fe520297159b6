package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.Ack;
import dev.troupe.craq.CraqMessage.Forward;
import dev.troupe.craq.CraqMessage.Poll;
import java.util.List;
import java.util.TreeMap;

/** A member's way to the one before: it takes writes in their order, and acknowledges them. */
final class Predecessor {
  private static final int MOST_AHEAD = 64;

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

  void onForward(Forward forward) {
    ahead.put(forward.writes().get(0).number(), forward.writes());
    while (!ahead.isEmpty() && ahead.firstKey() <= log.last() + 1) {
      List<Write> batch = ahead.pollFirstEntry().getValue();
      long known = log.last() + 1 - batch.get(0).number();
      if (known < batch.size()) {
        member.append(known == 0 ? batch : List.copyOf(batch.subList((int) known, batch.size())));
      }
    }
    if (ahead.size() > MOST_AHEAD) {
      ahead.pollLastEntry();
    }
  }

  void onPoll(Poll poll) {
    send(log.last() < poll.sent() ? poll.serial() : 0);
  }

  void acknowledge() {
    send(0);
  }

  private void send(long lacking) {
    member.send(node, new Ack(member.epoch(), log.last(), log.durable(), log.committed(), lacking));
  }
}
