package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.InstanceInput;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.ProtectionGroup;
import dev.troupe.aurora.volume.ProtectionGroup.Copy;
import dev.troupe.aurora.volume.VolumeException;
import dev.troupe.aurora.volume.VolumeException.Reason;
import dev.troupe.aurora.volume.VolumeMessage.PageRead;
import dev.troupe.aurora.volume.VolumeMessage.PageRead.Outcome;
import dev.troupe.aurora.volume.VolumeMessage.ReadPage;
import dev.troupe.net.ResendBackoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Fetches the pages that are not cached, each from one segment that is complete for its read point
 * (§4.2.3). A segment that is not refuses, and the next one is asked.
 */
final class PageReads {
  private static final int MAX_AT_ONCE = 256;

  /** A page at a durable point. */
  record Fetch(long page, Point at, long deadline, CompletableFuture<byte[]> image)
      implements InstanceInput {}

  /** What the writer knows of a segment. */
  interface Completeness {
    boolean reaches(long segment, long tail);
  }

  private record Key(long page, long tail) {}

  private static final class Read {
    final List<Fetch> fetches = new ArrayList<>();
    final Set<Long> tried = new HashSet<>();
    final ResendBackoff backoff = new ResendBackoff();
    final Map<Long, Outcome> refusals = new HashMap<>();

    /** 0 between two rounds. */
    long asked;

    int silentTicks;

    int refused(Outcome outcome) {
      return Collections.frequency(refusals.values(), outcome);
    }
  }

  private final Host host;
  private final BufferPool pool;
  private final Map<Key, Read> reads = new LinkedHashMap<>();
  private final ArrayDeque<Fetch> waiting = new ArrayDeque<>();

  /** Segments that have lately let a read wait. */
  private final Set<Long> slow = new HashSet<>();

  private long ticks;
  Completeness completeness = (segment, tail) -> true;

  PageReads(Host host, BufferPool pool) {
    this.host = host;
    this.pool = pool;
  }

  void onFetch(Fetch fetch) {
    waiting.add(fetch);
    startWaiting();
  }

  private void startWaiting() {
    while (reads.size() < MAX_AT_ONCE && !waiting.isEmpty()) {
      Fetch fetch = waiting.remove();
      Key key = new Key(fetch.page(), fetch.at().tail(groupOf(fetch.page())));
      Read read = reads.computeIfAbsent(key, first -> new Read());
      read.fetches.add(fetch);
      if (read.fetches.size() == 1) {
        askNext(key, read);
      }
    }
  }

  void onAnswer(PageRead answer) {
    slow.remove(answer.segment());
    Key key = new Key(answer.page(), answer.tail());
    Read read = reads.get(key);
    if (read != null && answer.outcome() == Outcome.FOUND) {
      reads.remove(key);
      for (Fetch fetch : read.fetches) {
        pool.offer(fetch.page(), fetch.at().lsn(), answer.image());
        fetch.image().complete(answer.image());
      }
      startWaiting();
    } else if (read != null) {
      read.refusals.put(answer.segment(), answer.outcome());
      if (read.asked == answer.segment()) {
        askNext(key, read);
      }
    }
  }

  void onTick() {
    if (++ticks % (10 * host.settings.timeoutTicks()) == 0) {
      slow.clear();
    }
    for (Map.Entry<Key, Read> entry : new ArrayList<>(reads.entrySet())) {
      Read read = entry.getValue();
      boolean isGone =
          read.asked == 0 && read.refused(Outcome.MERGED_PAST) >= ProtectionGroup.WRITE_QUORUM;
      if (isGone || host.now() > read.fetches.get(0).deadline()) {
        VolumeException failure = failure(entry.getKey().page(), read);
        reads.remove(entry.getKey());
        read.fetches.forEach(fetch -> fetch.image().completeExceptionally(failure));
      } else if ((read.asked == 0 || ++read.silentTicks > 1) && read.backoff.tick()) {
        slow.add(read.asked);
        askNext(entry.getKey(), read);
      }
    }
    while (!waiting.isEmpty() && host.now() > waiting.element().deadline()) {
      Fetch late = waiting.remove();
      late.image().completeExceptionally(failure(late.page(), new Read()));
    }
    startWaiting();
  }

  private void askNext(Key key, Read read) {
    int group = groupOf(key.page());
    Optional<Copy> next =
        host.configuration.group(group).members().stream()
            .filter(member -> !read.tried.contains(member.id()))
            .min(
                Comparator.comparing((Copy member) -> slow.contains(member.id()))
                    .thenComparing(member -> !completeness.reaches(member.id(), key.tail()))
                    .thenComparing(member -> !member.node().equals(host.node)));
    read.silentTicks = 0;
    read.asked = next.map(Copy::id).orElse(0L);
    if (next.isPresent()) {
      read.tried.add(read.asked);
      host.sendToSegment(
          next.get().node(), group, read.asked, new ReadPage(0, key.page(), key.tail()));
    } else {
      read.tried.clear();
    }
  }

  private static VolumeException failure(long page, Read read) {
    if (read.refused(Outcome.MERGED_PAST) > 0) {
      return new VolumeException(
          Reason.SNAPSHOT_TOO_OLD,
          "the snapshot is too old: its node was cut off, or more than troupe.aurora.volume.max-redo-bytes was written since it began");
    }
    return new VolumeException(
        Reason.UNAVAILABLE,
        "no segment has served the page %s in time; %s have it damaged, and %s are behind"
            .formatted(page, read.refused(Outcome.DAMAGED), read.refused(Outcome.BEHIND)));
  }

  private int groupOf(long page) {
    return host.configuration.layout().groupOf(page);
  }
}
