package dev.troupe.craq.chain;

import dev.troupe.craq.CraqAdmin.Entry;
import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.protocol.Chain;
import dev.troupe.craq.protocol.Marks;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Chooses the items that a head evicts. It scans its chain in rounds, and takes the items that are
 * older than the mean of the previous round, so it needs no index. Age counts from an item's last
 * write, because the head does not see the other members' reads.
 */
final class Evictor {
  /** The rest of the cap is for deleted rows that wait for a compaction. */
  private static final double LIVE_SHARE = 0.75;

  private static final int PAGES_AT_ONCE = 8;

  private record Candidate(Key key, long token) {}

  private final Member member;
  private final ChainLog log;
  private final Queue<Candidate> candidates = new ArrayDeque<>();
  private Optional<Key> scanned = Optional.empty();
  private long newestToEvict;
  private long seen;

  /** Relative to {@link #newestToEvict}, because a double cannot hold a whole version. */
  private double sumOfVersions;

  private long sharedInVersion = -1;
  private long share;

  Evictor(Member member) {
    this.member = member;
    this.log = member.log;
  }

  /** Has up to so many keys deleted, while the chain is too large. */
  void evict(long max, Consumer<Key> delete) {
    int pages = 0;
    for (long tried = 0; tried < max && isTooLarge(); tried++) {
      Candidate next = candidates.poll();
      if (next != null) {
        Item newest = log.newest(next.key());
        if (newest != null && newest.token() == next.token()) {
          delete.accept(next.key());
        }
      } else if (pages++ < PAGES_AT_ONCE) {
        scanPage();
      } else {
        return;
      }
    }
  }

  /** A chain may exceed its share while the node's other chains leave theirs unused. */
  private boolean isTooLarge() {
    Lease lease = member.host.lease().get();
    return lease != null && exceedsShare() && lease.footprints().getAverage() > share;
  }

  boolean exceedsShare() {
    Lease lease = member.host.lease().get();
    if (!member.host.settings().evicts() || lease == null) {
      return false;
    }
    if (sharedInVersion != lease.configuration().version()) {
      sharedInVersion = lease.configuration().version();
      share = (long) (member.host.settings().evictAtBytes() * LIVE_SHARE / maxChains(lease));
    }
    return log.newestTotals().footprint() > share;
  }

  /** Of the member that is in most chains, and so reaches the cap first. */
  private long maxChains(Lease lease) {
    List<Chain> all = lease.configuration().chains();
    return member.chain.membersAndJoiner().stream()
        .mapToLong(copy -> all.stream().filter(chain -> chain.has(copy.node())).count())
        .reduce(1, Math::max);
  }

  private void scanPage() {
    Page page = log.page(scanned, member.host.settings().batchBytes() / 16);
    for (Entry entry : page.entries()) {
      long newerBy = Marks.version(entry.item().token()) - newestToEvict;
      seen++;
      sumOfVersions += (double) newerBy;
      if (newerBy <= 0) {
        candidates.add(new Candidate(entry.key(), entry.item().token()));
      }
    }
    scanned = page.next();
    if (scanned.isEmpty() && seen > 0) {
      newestToEvict += (long) Math.floor(sumOfVersions / seen);
      sumOfVersions = 0;
      seen = 0;
    }
  }
}
