package dev.troupe.raft.kv.events;

import dev.troupe.raft.kv.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * The latest events of a group, for the nodes that have subscribers or blocked clients. Their count
 * and the setting of key events are replicated. The events themselves are in no snapshot.
 */
public final class Feed {
  private record Kept(FeedEvent event, long timeMillis) {}

  /** A reader that is further behind loses its subscribers. */
  private static final long KEPT_BYTES = 16 << 20;

  /** Of the events of one script or transaction. */
  public static final long MAX_OF_ENTRY = 32 << 20;

  private static final long KEPT_MILLIS = 30_000;
  private static final long PAGE_BYTES = 4 << 20;

  private final ArrayDeque<Kept> kept = new ArrayDeque<>();
  private final SubscriberCounts subscribers = new SubscriberCounts();
  private long head;
  private long bytes;
  private long bytesBeforeEntry;
  private long burstBytes; // of the largest recent entry, which no reader can have kept up with
  private long burstTime;
  private long time;
  private int keyEvents;

  /** How many events there have been. */
  public long head() {
    return head;
  }

  public SubscriberCounts subscribers() {
    return subscribers;
  }

  /** Members keep different events, so they agree only on how this changes within an entry. */
  public long bytes() {
    return bytes;
  }

  /** See {@link KeyEvents}. */
  public int keyEvents() {
    return keyEvents;
  }

  public void setKeyEvents(int classes) {
    keyEvents = classes;
  }

  /** For a new store that is read from a snapshot. */
  public void restartAt(long position) {
    head = position;
  }

  public void add(FeedEvent event) {
    kept.add(new Kept(event, time));
    bytes += event.bytes();
    head++;
  }

  /** Publishes an event of a key, if its class is switched on. */
  public void keyEvent(int ofClass, String event, Key key) {
    if ((keyEvents & ofClass) != 0) {
      KeyEvents.messages(keyEvents, event, key.copy()).forEach(this::add);
    }
  }

  /** Takes back, and returns, the events of this entry from a position on. */
  public List<FeedEvent> takeFrom(long position) {
    List<FeedEvent> taken = new ArrayList<>();
    for (; head > position; head--) {
      taken.add(kept.removeLast().event());
      bytes -= taken.get(taken.size() - 1).bytes();
    }
    Collections.reverse(taken);
    return taken;
  }

  public List<FeedEvent> takeAll() {
    return takeFrom(head - kept.size());
  }

  /** Forgets old events; between entries. */
  public void advanceTo(long timeMillis) {
    if (timeMillis != time) {
      subscribers.advanceTo(timeMillis);
    }
    time = timeMillis;
    if (bytes - bytesBeforeEntry > burstBytes || time - burstTime > KEPT_MILLIS) {
      burstBytes = Math.max(0, Math.min(bytes - bytesBeforeEntry, MAX_OF_ENTRY));
      burstTime = time;
    }
    while (!kept.isEmpty()
        && (bytes > KEPT_BYTES + burstBytes || time - kept.element().timeMillis() > KEPT_MILLIS)) {
      bytes -= kept.remove().event().bytes();
    }
    bytesBeforeEntry = bytes;
  }

  public FeedPage page(long position, long now) {
    long from = position < head - kept.size() || position > head ? head : position;
    ArrayDeque<FeedEvent> wanted = new ArrayDeque<>();
    for (Iterator<Kept> newest = kept.descendingIterator(); wanted.size() < head - from; ) {
      wanted.addFirst(newest.next().event());
    }
    List<FeedEvent> page = new ArrayList<>();
    for (long size = 0;
        size < PAGE_BYTES && !wanted.isEmpty();
        size += page.get(page.size() - 1).bytes()) {
      page.add(wanted.remove());
    }
    return new FeedPage(now, from, head, page);
  }
}
