package dev.troupe.craq.chain;

import dev.troupe.craq.protocol.CraqMessage.AskVersion;
import dev.troupe.craq.protocol.CraqMessage.Read;
import dev.troupe.craq.protocol.CraqMessage.Version;
import java.util.ArrayDeque;
import java.util.function.Predicate;

/**
 * Reads at a member that is not the tail (CRAQ §2.3). A clean key is answered at once. A dirty one
 * is answered when the tail has told its number, or when all that was dirty is committed.
 *
 * <p>Beyond the paper: one number tells the version of every key, so the reads that arrive while a
 * query is under way share the next one.
 */
final class DirtyReads {
  private static final int MAX_WAITING = 4096;

  /** The query is the first that leaves after the read has come; an earlier one may be stale. */
  private record Waiting(Read read, long last, long query) {}

  private final Member member;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /**
   * The last query. Its start is drawn, so that an answer to an earlier incarnation meets no read.
   */
  private long asked;

  private boolean underWay;

  DirtyReads(Member member) {
    this.member = member;
    this.asked = member.host.random().nextLong(Long.MAX_VALUE / 2);
  }

  void onRead(Read read) {
    if (!member.log.isDirty(read.key())) {
      member.host.meters().cleanReads.increment();
      member.answer(read);
    } else if (waiting.size() < MAX_WAITING) {
      member.host.meters().dirtyReads.increment();
      waiting.add(new Waiting(read, member.log.last(), asked + 1));
      if (!underWay) {
        ask();
      }
    }
  }

  boolean areWaiting() {
    return !waiting.isEmpty();
  }

  /** Sends a query if a read waits. */
  void ask() {
    underWay = !waiting.isEmpty();
    if (underWay) {
      member.send(
          member.chain.tail().node(), new AskVersion(member.epoch(), member.host.node(), ++asked));
    }
  }

  /** The member has committed up to this version. */
  void onVersion(Version version) {
    answerWhile(next -> next.query() <= version.id() && version.id() <= asked);
    if (version.id() == asked) {
      ask();
    }
  }

  void onCommitted() {
    answerWhile(next -> next.last() <= member.log.committed());
  }

  private void answerWhile(Predicate<Waiting> isDue) {
    while (!waiting.isEmpty() && isDue.test(waiting.peek())) {
      member.answer(waiting.remove().read());
    }
  }
}
