package dev.troupe.replicated.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.journal.stream.StreamReader;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.replicated.Wire;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.FeedPage;
import dev.troupe.replicated.protocol.GroupMessage.ReadFeed;
import dev.troupe.replicated.protocol.GroupMessage.Sweep;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The feeds of annexes. An entry's row begins with its time and with the bytes of all entries
 * before it. Both rise, so a binary search finds what is too old or too much.
 */
public final class FeedTable {
  private static final int HEADER = 2 * Long.BYTES;

  /** About what an entry takes beside its own bytes. */
  private static final int OVERHEAD = 48;

  /** So that an offset is exact as a double too, as in JSON. */
  private static final long MAX_BASE = 1L << 52;

  /** {@code bytes} counts all entries that the feed ever had. */
  public record Head(String feed, long base, long dropped, long last, long bytes)
      implements KryoMessage {}

  private final KeyValueStore store;

  /** Each entry changes a head, and there are few, so they go to the store at a flush. */
  private final Map<String, Head> heads = new TreeMap<>();

  FeedTable(KeyValueStore store) {
    this.store = store;
    store.scan(
        Table.FEED_HEADS.begin(),
        Table.FEED_HEADS.end(),
        (key, value) -> {
          Head head = Wire.read(Head.class, value);
          heads.put(head.feed(), head);
          return true;
        });
  }

  void flush() {
    heads.forEach((feed, head) -> store.put(Table.FEED_HEADS.key(feed), Wire.bytes(head)));
  }

  /** Offsets begin at a hash, so that those of another feed, or of other data, lie far outside. */
  private static Head begin(String feed, long timeMillis) {
    UUID hash = UUID.nameUUIDFromBytes((timeMillis + feed).getBytes(UTF_8));
    long base = Math.floorMod(hash.getLeastSignificantBits(), MAX_BASE) + 1;
    return new Head(feed, base, base, base, 0);
  }

  void add(Annex.Entry entry, long timeMillis) {
    Head head = heads.computeIfAbsent(entry.feed(), feed -> begin(feed, timeMillis));
    long offset = head.last() + 1;
    if (entry.bytes() == null) {
      drop(head, head.last());
      heads.put(head.feed(), new Head(head.feed(), head.base(), offset, offset, head.bytes()));
      return;
    }
    ByteBuffer row = ByteBuffer.allocate(HEADER + entry.bytes().length);
    store.put(
        key(head, offset),
        row.putLong(timeMillis).putLong(head.bytes()).put(entry.bytes()).array());
    heads.put(
        head.feed(),
        new Head(
            head.feed(),
            head.base(),
            head.dropped(),
            offset,
            head.bytes() + entry.bytes().length + OVERHEAD));
  }

  FeedPage read(ReadFeed read) {
    Head head = heads.getOrDefault(read.feed(), new Head(read.feed(), 0, 0, 0, 0));
    long after = read.after() == 0 ? head.base() : read.after();
    List<FeedPage.Item> items = new ArrayList<>();
    long[] bytes = {0};
    if (after >= head.dropped() && after < head.last()) {
      store.scan(
          key(head, after + 1),
          key(head, head.last() + 1),
          (key, row) -> {
            items.add(
                new FeedPage.Item(
                    Table.numberOf(key),
                    ByteBuffer.wrap(row).getLong(),
                    Arrays.copyOfRange(row, HEADER, row.length)));
            bytes[0] += row.length;
            return bytes[0] < StreamReader.PAGE_BYTES;
          });
    }
    return new FeedPage(head.base(), head.dropped(), head.last(), items);
  }

  void sweep(Sweep sweep, long timeMillis) {
    for (Head head : List.copyOf(heads.values())) {
      long gone = head.dropped();
      long kept = head.last() + 1;
      while (gone + 1 < kept) {
        long middle = (gone + kept) >>> 1;
        ByteBuffer row = ByteBuffer.wrap(store.get(key(head, middle)));
        if (timeMillis - row.getLong() > sweep.keepMillis()
            || head.bytes() - row.getLong() > sweep.maxBytes()) {
          gone = middle;
        } else {
          kept = middle;
        }
      }
      drop(head, gone);
    }
  }

  private void drop(Head head, long upTo) {
    if (upTo > head.dropped()) {
      store.deleteRange(key(head, head.dropped() + 1), key(head, upTo + 1));
      heads.put(head.feed(), new Head(head.feed(), head.base(), upTo, head.last(), head.bytes()));
    }
  }

  private static byte[] key(Head head, long offset) {
    return Table.FEEDS.key(head.feed().getBytes(UTF_8), offset);
  }
}
