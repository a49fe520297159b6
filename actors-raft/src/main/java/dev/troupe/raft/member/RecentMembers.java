package dev.troupe.raft.member;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Members that have shown something within the last few elections. */
final class RecentMembers {
  private static final int ELECTION_TIMEOUTS = 10;

  private final Member me;
  private final SortedMap<String, Long> heardAt = new TreeMap<>();

  RecentMembers(Member me) {
    this.me = me;
  }

  /** True if it was not among them. */
  boolean add(String member) {
    boolean news = !names().contains(member);
    heardAt.put(member, me.now());
    return news;
  }

  void remove(String member) {
    if (!heardAt.isEmpty()) {
      heardAt.remove(member);
    }
  }

  Set<String> names() {
    long limit = ELECTION_TIMEOUTS * me.settings().electionTimeoutMax().toNanos();
    heardAt.values().removeIf(at -> me.now() - at > limit);
    return new TreeSet<>(heardAt.keySet());
  }
}
