package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Configuration;
import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.StoredPage;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows of a node's store. A key is a segment's id and a page's number; the id 0 has the rows
 * that say what the store holds. Any thread may call.
 *
 * <p>Each page carries its own LSN, and has at least the records up to its segment's checkpoint. So
 * a merge or a repair may stop anywhere, and needs no atomic write.
 */
public final class PageStore {
  /** A scan that finds little ends after so many times its size. */
  private static final int MAX_SKIPPED = 32;

  private static final long IDENTITY = 0;

  /** What a store is, and the newest configuration that its node has seen. */
  public record Identity(long disk, Configuration configuration) implements KryoMessage {}

  /**
   * What a segment has merged, and what the events that it may have deleted said beside records.
   *
   * @param event the journal's last one at that time
   */
  public record Checkpoint(int group, long merged, Epoch epoch, Point durable, long event)
      implements KryoMessage {}

  /**
   * Pages in their order, with the damaged ones.
   *
   * @param next where to go on, or {@link #END}
   */
  public record Scan(List<StoredPage> pages, long next) {
    public static final long END = -1;
  }

  private final Store store;
  private final KryoCodec codec;

  PageStore(Store store, KryoCodec codec) {
    this.store = store;
    this.codec = codec;
  }

  Optional<Identity> identity() {
    return Optional.ofNullable(store.get(key(0, IDENTITY)))
        .map(bytes -> (Identity) codec.fromBytes(bytes));
  }

  void save(Identity identity) {
    store.put(key(0, IDENTITY), codec.toBytes(identity), true);
  }

  /** By the segments' ids. */
  Map<Long, Checkpoint> checkpoints() {
    Map<Long, Checkpoint> all = new TreeMap<>();
    store.scan(
        key(0, 1),
        key(1, 0),
        (key, value) -> all.put(numberIn(key), (Checkpoint) codec.fromBytes(value)) == null);
    return all;
  }

  /** Also makes the pages durable that were written before. */
  void save(long segment, Checkpoint checkpoint) {
    store.put(key(0, segment), codec.toBytes(checkpoint), true);
  }

  StoredPage read(long segment, long page) {
    byte[] bytes = store.get(key(segment, page));
    return bytes == null ? StoredPage.neverWritten(page) : new StoredPage(page, bytes);
  }

  void write(long segment, StoredPage page) {
    store.put(key(segment, page.page()), page.bytes(), false);
  }

  /**
   * Applies records to their pages (Figure 4, step 5).
   *
   * @return the pages that are damaged, and stay so
   */
  List<Long> merge(long segment, Map<Long, List<RedoRecord>> byPage) {
    List<Long> damaged = new ArrayList<>();
    byPage.forEach(
        (page, records) -> {
          long last = records.get(records.size() - 1).lsn();
          StoredPage base = base(segment, page, records);
          if (!base.isIntact()) {
            damaged.add(page);
          } else if (base.lsn() < last) {
            write(segment, StoredPage.of(page, last, base.imageWith(records)));
          }
        });
    return damaged;
  }

  /** What the records apply to. The disk is not asked if one of them sets the whole page. */
  StoredPage base(long segment, long page, List<RedoRecord> records) {
    boolean whole = records.stream().anyMatch(record -> record.change().whole());
    return whole ? StoredPage.neverWritten(page) : read(segment, page);
  }

  /** About so many bytes of the pages from a number on that have changed since an LSN. */
  Scan scan(long segment, long from, long since, long bytes) {
    List<StoredPage> pages = new ArrayList<>();
    long[] left = {bytes * MAX_SKIPPED};
    long[] next = {Scan.END};
    store.scan(
        key(segment, from),
        key(segment + 1, 0),
        (key, value) -> {
          if (left[0] <= 0) {
            next[0] = numberIn(key);
            return false;
          }
          StoredPage page = new StoredPage(numberIn(key), value);
          boolean wanted = !page.isIntact() || page.lsn() > since;
          left[0] -= (key.length + value.length) * (wanted ? MAX_SKIPPED : 1L);
          return !wanted || pages.add(page);
        });
    return new Scan(pages, next[0]);
  }

  void delete(long segment) {
    store.clear(key(segment, 0), key(segment + 1, 0));
    store.clear(key(0, segment), key(0, segment + 1));
  }

  public static byte[] key(long segment, long number) {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(segment).putLong(number).array();
  }

  private static long numberIn(byte[] key) {
    return ByteBuffer.wrap(key).getLong(Long.BYTES);
  }
}
