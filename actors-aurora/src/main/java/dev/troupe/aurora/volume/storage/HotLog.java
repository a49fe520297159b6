package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A segment's records that are on its disk and not yet merged (Figure 4, steps 2 and 3). */
public final class HotLog {
  /** The records that are missing after one LSN, through another. */
  record Hole(long after, long through) {}

  private static final int EARLIER_POINTS = 16;

  /** If the quorum is lost, the newest point that the survivors hold may be among these. */
  private final ArrayDeque<Point> earlier = new ArrayDeque<>();

  private final int group;
  private final NavigableMap<Long, RedoRecord> records = new TreeMap<>();

  /** Those up to the SCL, in their order. */
  private final Map<Long, List<RedoRecord>> byPage = new HashMap<>();

  private Epoch epoch;
  private Point durable;
  private long merged;
  private long scl;
  private long bytes;

  public HotLog(Checkpoint from) {
    group = from.group();
    epoch = from.epoch();
    durable = from.durable();
    merged = from.merged();
    scl = merged;
  }

  public void add(RedoRecord record) {
    if (record.lsn() > scl && records.putIfAbsent(record.lsn(), record) == null) {
      bytes += record.change().bytes();
      followLinks();
    }
  }

  private void followLinks() {
    Map.Entry<Long, RedoRecord> next;
    while ((next = records.higherEntry(scl)) != null && next.getValue().previousInGroup() == scl) {
      scl = next.getKey();
      byPage.computeIfAbsent(next.getValue().page(), p -> new ArrayList<>(2)).add(next.getValue());
    }
  }

  /** The point must come from this log's epoch or an earlier one. */
  void learn(Point point) {
    if (point.lsn() > durable.lsn()) {
      if (earlier.size() == EARLIER_POINTS) {
        earlier.remove();
      }
      earlier.add(durable);
      durable = point;
    }
  }

  /** The last few durable points. */
  List<Point> points() {
    return Stream.concat(earlier.stream(), Stream.of(durable)).toList();
  }

  /** Of a tail between the merged one and the SCL: whether an accepted loss has taken it away. */
  boolean hasDropped(long tail) {
    return tail != merged && !records.containsKey(tail);
  }

  /** A replay also brings epochs from before the checkpoint, whose ranges later ones may lack. */
  public void enter(Epoch next) {
    epoch = next.number() > epoch.number() ? next : epoch;
    next.annulled().forEach(it -> drop(records.subMap(it.after(), false, it.through(), true)));
    scl = Objects.requireNonNullElse(records.floorKey(scl), merged);
    followLinks();
    learn(next.cut());
  }

  /** The pages now have all up to this LSN, which a repair may have moved past the SCL. */
  void mergedThrough(long lsn) {
    merged = Math.max(merged, lsn);
    drop(records.headMap(merged, true));
    scl = Math.max(scl, merged);
    followLinks();
  }

  private void drop(NavigableMap<Long, RedoRecord> range) {
    if (!range.isEmpty()) {
      long first = range.firstKey();
      long last = range.lastKey();
      bytes -= RedoRecord.bytes(range.values());
      range.clear();
      byPage.values().forEach(all -> all.removeIf(it -> first <= it.lsn() && it.lsn() <= last));
      byPage.values().removeIf(List::isEmpty);
    }
  }

  /** The first hole above an LSN; without any, the unknown rest of the log. */
  Hole firstHole(long above) {
    long last = Math.max(above, scl);
    for (RedoRecord record : records.tailMap(last, false).values()) {
      if (record.previousInGroup() != last) {
        return new Hole(last, record.previousInGroup());
      }
      last = record.lsn();
    }
    return new Hole(last, Long.MAX_VALUE);
  }

  /** The highest LSN that is known to exist in the group. */
  long known() {
    return Math.max(durable.tail(group), records.isEmpty() ? scl : records.lastKey());
  }

  /** Up to where the records are both here and durable, and so can never be annulled. */
  long stable() {
    return Math.min(scl, durable.tail(group));
  }

  public boolean has(long lsn) {
    return lsn <= scl || records.containsKey(lsn);
  }

  Iterator<RedoRecord> between(long after, long through) {
    return records.subMap(after, false, Math.max(after, through), true).values().iterator();
  }

  List<RedoRecord> ofPage(long page, long through) {
    return byPage.getOrDefault(page, List.of()).stream()
        .takeWhile(record -> record.lsn() <= through)
        .toList();
  }

  Map<Long, List<RedoRecord>> byPage(long through) {
    Map<Long, List<RedoRecord>> all = new TreeMap<>();
    for (RedoRecord record : records.headMap(through, true).values()) {
      all.computeIfAbsent(record.page(), page -> new ArrayList<>(2)).add(record);
    }
    return all;
  }

  public Epoch epoch() {
    return epoch;
  }

  Point durable() {
    return durable;
  }

  long merged() {
    return merged;
  }

  /** The segment complete LSN. */
  long scl() {
    return scl;
  }

  long bytes() {
    return bytes;
  }
}
