package dev.troupe.craq;

import dev.troupe.craq.CraqMessage.AskVersion;
import dev.troupe.craq.CraqMessage.Read;
import dev.troupe.craq.CraqMessage.Version;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads at a member that is not the tail (CRAQ §2.3). A clean key is answered at once. A dirty one
 * is answered when the tail has told its number, or when all that was dirty is committed.
 */
final class DirtyReads {
  private static final int MOST_WAITING = 4096;

  private record Waiting(Read read, long last) {}

  private final Member member;
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  /** Drawn, so that an answer to an earlier life meets no read. */
  private long nextId;

  DirtyReads(Member member) {
    this.member = member;
    this.nextId = member.host.random().nextLong();
  }

  void onRead(Read read) {
    if (!member.log.isDirty(read.key())) {
      member.host.meters().cleanReads.increment();
      member.answer(read);
    } else if (waiting.size() < MOST_WAITING) {
      member.host.meters().dirtyReads.increment();
      waiting.put(++nextId, new Waiting(read, member.log.last()));
      member.send(
          member.chain.tail().node(), new AskVersion(member.epoch(), member.host.node(), nextId));
    }
  }

  /** The member has committed up to this version. */
  void onVersion(Version version) {
    Waiting asked = waiting.remove(version.id());
    if (asked != null) {
      member.answer(asked.read());
    }
  }

  void onCommitted() {
    for (Iterator<Waiting> oldest = waiting.values().iterator(); oldest.hasNext(); ) {
      Waiting next = oldest.next();
      if (next.last() > member.log.committed()) {
        return;
      }
      oldest.remove();
      member.answer(next.read());
    }
  }
}
