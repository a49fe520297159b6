package dev.troupe.vmft.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;

/**
 * The sending end of a stream whose bytes are numbered, as TCP's are. It keeps each item until that
 * is acknowledged, and goes back to the first of them when acknowledgements stop.
 */
public final class SendBuffer<T> {
  private static final int BATCH_BYTES = 128 << 10;
  private static final int WINDOW_BYTES = 1 << 20;
  private static final int REPEAT_TICKS = 3;

  private final ToIntFunction<T> size;
  private final Deque<T> unsent = new ArrayDeque<>();
  private final Deque<T> underWay = new ArrayDeque<>();
  private long acknowledged;
  private long sent;
  private long released;
  private long end;
  private long stalledTicks;

  public SendBuffer(long start, ToIntFunction<T> size) {
    this.size = size;
    acknowledged = start;
    sent = start;
    released = start;
    end = start;
  }

  /** For the receiving end: the items that it lacks; none if there is a gap before them. */
  public static <T> List<T> news(long received, long from, List<T> items, ToIntFunction<T> size) {
    int known = 0;
    long at = from;
    while (at < received && known < items.size()) {
      at += size.applyAsInt(items.get(known++));
    }
    return at == received ? items.subList(known, items.size()) : List.of();
  }

  /** The item waits until it is released. */
  public void add(T item) {
    unsent.add(item);
    end += size.applyAsInt(item);
  }

  public void release(long upTo) {
    released = upTo;
  }

  public void acknowledge(long upTo) {
    while (acknowledged < Math.min(upTo, released)) {
      acknowledged += size.applyAsInt(underWay.isEmpty() ? unsent.remove() : underWay.remove());
      stalledTicks = 0;
    }
    sent = Math.max(sent, acknowledged);
  }

  /** Hands over what may be sent now, each batch with the number of its first byte. */
  public boolean flush(BiConsumer<Long, List<T>> send) {
    long window = stalledTicks < REPEAT_TICKS ? WINDOW_BYTES : BATCH_BYTES;
    long before = sent;
    while (sent < released && sent - acknowledged < window) {
      long from = sent;
      List<T> batch = new ArrayList<>();
      while (sent < released && sent - from < BATCH_BYTES) {
        T item = unsent.remove();
        underWay.add(item);
        batch.add(item);
        sent += size.applyAsInt(item);
      }
      send.accept(from, batch);
    }
    return sent > before;
  }

  public void tick() {
    if (acknowledged < released && ++stalledTicks % REPEAT_TICKS == 0) {
      rewind();
    }
  }

  public void rewind() {
    while (!underWay.isEmpty()) {
      unsent.addFirst(underWay.removeLast());
    }
    sent = acknowledged;
  }

  public long acknowledged() {
    return acknowledged;
  }

  public long end() {
    return end;
  }

  public long backlog() {
    return end - acknowledged;
  }

  public long stalledTicks() {
    return stalledTicks;
  }
}
