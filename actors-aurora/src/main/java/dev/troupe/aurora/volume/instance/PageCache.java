package dev.troupe.aurora.volume.instance;

import dev.troupe.aurora.volume.Change;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.Volume;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A database instance's pages: durable images, and the newest redo, from which it makes any version
 * since then. Records for pages that are not cached cost nothing more (§4.2.4). Not thread-safe.
 */
final class PageCache {
  /** An image stays at the oldest reader's point until so many records lie on it. */
  private static final int LONGEST_CHAIN = 64;

  /** A page as it is at a durable LSN. Each later change is in {@link #recent}. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Image(long lsn, byte[] bytes) {}

  private final Map<Long, Image> images = new LinkedHashMap<>(16, 0.75f, true);
  private final NavigableMap<Long, List<RedoRecord>> recent = new TreeMap<>();
  private final Map<Long, ArrayDeque<RedoRecord>> byPage = new HashMap<>();
  private final long maxImages;
  private final long maxRecentBytes;
  private long recentBytes;

  /** {@link #recent} has the whole log above it. */
  private long floor;

  PageCache(long bytes) {
    maxRecentBytes = bytes / 4;
    maxImages = (bytes - maxRecentBytes) / Volume.PAGE_BYTES;
  }

  /** Takes one or more whole mini-transactions, which follow the last ones. */
  void append(List<RedoRecord> records) {
    int start = 0;
    for (int i = 0; i < records.size(); i++) {
      RedoRecord record = records.get(i);
      byPage.computeIfAbsent(record.page(), page -> new ArrayDeque<>(2)).add(record);
      if (record.ends()) {
        recent.put(record.lsn(), List.copyOf(records.subList(start, i + 1)));
        start = i + 1;
      }
    }
    recentBytes += RedoRecord.bytes(records);
  }

  /** Applies the oldest durable records to the cached pages, and forgets them. */
  void trim(long durable) {
    while (recentBytes > maxRecentBytes && recent.firstKey() <= durable) {
      for (RedoRecord record : recent.firstEntry().getValue()) {
        Image image = images.get(record.page());
        if (image != null && image.lsn() < record.lsn()) {
          advance(record.page(), image, durable);
        }
      }
      floor = recent.firstKey();
      forget(recent.pollFirstEntry().getValue(), ArrayDeque::removeFirst);
    }
  }

  /** Forgets what a fenced writer could not make durable. */
  void discardAbove(long durable) {
    while (!recent.isEmpty() && recent.lastKey() > durable) {
      forget(recent.pollLastEntry().getValue(), ArrayDeque::removeLast);
    }
  }

  /** Begins anew, because the records up to this LSN are unknown. */
  void restartAt(long lsn) {
    images.clear();
    recent.clear();
    byPage.clear();
    recentBytes = 0;
    floor = lsn;
  }

  /**
   * The page at a read point, or null if a segment must be asked.
   *
   * @param oldestRead at most the durable LSN
   */
  byte[] read(long page, long lsn, long oldestRead, long durable) {
    Image image = images.get(page);
    if (image == null) {
      List<RedoRecord> records = lsn < floor ? List.of() : between(page, floor, lsn);
      boolean whole = !records.isEmpty() && records.get(0).change().whole();
      return whole ? apply(Change.ZEROS, records) : null;
    }
    if (image.lsn() > lsn) {
      return lsn >= floor && between(page, lsn, image.lsn()).isEmpty() ? image.bytes() : null;
    }
    List<RedoRecord> records = between(page, image.lsn(), lsn);
    long upTo = Math.min(lsn, records.size() > LONGEST_CHAIN ? durable : oldestRead);
    if (!records.isEmpty() && records.get(0).lsn() <= upTo) {
      image = advance(page, image, upTo);
      records = between(page, upTo, lsn);
    }
    return apply(image.bytes(), records);
  }

  /** Keeps what a segment has read at a durable LSN. */
  void offer(long page, long lsn, byte[] bytes) {
    if (lsn >= floor && images.putIfAbsent(page, new Image(lsn, bytes)) == null) {
      if (images.size() > maxImages) {
        images.remove(images.keySet().iterator().next());
      }
    }
  }

  /** A page's records after one LSN and through another, from the last that sets all of it. */
  List<RedoRecord> between(long page, long after, long through) {
    ArrayDeque<RedoRecord> chain = byPage.get(page);
    if (chain == null || after >= through) {
      return List.of();
    }
    List<RedoRecord> found = new ArrayList<>();
    for (Iterator<RedoRecord> back = chain.descendingIterator(); back.hasNext(); ) {
      RedoRecord record = back.next();
      if (record.lsn() <= after) {
        break;
      }
      if (record.lsn() <= through) {
        found.add(record);
        if (record.change().whole()) {
          break;
        }
      }
    }
    Collections.reverse(found);
    return found;
  }

  /** Leaves the image as it is, because readers share it. */
  static byte[] apply(byte[] image, List<RedoRecord> records) {
    byte[] changed = records.isEmpty() ? image : image.clone();
    records.forEach(record -> record.change().applyTo(changed));
    return changed;
  }

  private Image advance(long page, Image image, long lsn) {
    Image newer = new Image(lsn, apply(image.bytes(), between(page, image.lsn(), lsn)));
    images.put(page, newer);
    return newer;
  }

  private void forget(List<RedoRecord> records, Consumer<ArrayDeque<RedoRecord>> removeOne) {
    for (RedoRecord record : records) {
      ArrayDeque<RedoRecord> chain = byPage.get(record.page());
      removeOne.accept(chain);
      if (chain.isEmpty()) {
        byPage.remove(record.page());
      }
    }
    recentBytes -= RedoRecord.bytes(records);
  }
}
