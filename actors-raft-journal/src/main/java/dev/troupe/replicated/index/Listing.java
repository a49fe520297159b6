package dev.troupe.replicated.index;

import dev.troupe.kryo.KryoMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The first of some sorted rows or streams.
 *
 * @param more whether further ones may follow
 */
public record Listing(List<Item> items, boolean more) implements KryoMessage {
  private static final int MAX_BYTES = 128 << 10;

  /** A row with its value, or a persistence id with its label, which may be null. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  public record Item(String key, byte[] value) implements KryoMessage {}

  /** Gathers items until there are enough for one answer. */
  public static final class Builder {
    private final List<Item> items = new ArrayList<>();
    private final int limit;
    private long bytes;

    /** Takes at most so many. */
    public Builder(int limit) {
      this.limit = limit;
    }

    /** Tells whether it takes another. */
    public boolean add(String key, byte[] value) {
      items.add(new Item(key, value));
      bytes += key.length() + (value == null ? 0 : value.length);
      return !isFull();
    }

    public boolean isFull() {
      return items.size() >= limit || bytes >= MAX_BYTES;
    }

    public Listing build() {
      return new Listing(items, isFull());
    }
  }
}
