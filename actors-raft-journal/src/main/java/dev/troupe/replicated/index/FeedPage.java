package dev.troupe.replicated.index;

import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * Entries of a feed, in the order of their offsets, which have no gaps.
 *
 * @param base the offset before the first entry that the feed ever had; 0 until it has one
 * @param dropped the entries up to this offset are gone
 * @param last the offset of the feed's last entry
 */
public record FeedPage(long base, long dropped, long last, List<Item> items)
    implements KryoMessage {

  /** An entry, with the log's time of its write. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  public record Item(long offset, long timeMillis, byte[] bytes) implements KryoMessage {}
}
