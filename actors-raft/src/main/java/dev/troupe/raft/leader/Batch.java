package dev.troupe.raft.leader;

import dev.troupe.raft.log.Entries;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.ClientMessage.Numbered;
import dev.troupe.raft.protocol.ClientMessage.Propose;
import dev.troupe.raft.protocol.Proposals;
import java.util.ArrayList;
import java.util.List;

/** What a leader has taken of its clients and not appended yet: it goes out together. */
public final class Batch {

  private final List<Entry> entries = new ArrayList<>();
  private final List<Proposals.Waiter> waiters = new ArrayList<>();
  private long bytes;
  private long firstIndex; // from which the waiters' indexes count

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  /** Bytes of its entries. */
  public long bytes() {
    return bytes;
  }

  /** Commands in it, each of which a client waits for. */
  public int commands() {
    return waiters.size();
  }

  /** The stamp of its last entry, 0 without one. */
  public long lastTime() {
    return isEmpty() ? 0 : entries.get(entries.size() - 1).timeMillis();
  }

  /**
   * Takes the commands of a frame.
   *
   * @param timeMillis their stamp
   * @param lastIndex the last entry of the log, behind which this batch will stand
   */
  public void add(Propose frame, long timeMillis, long lastIndex) {
    if (waiters.isEmpty()) {
      firstIndex = lastIndex + 1;
    }
    for (Numbered command : frame.commands()) {
      add(
          new Entry(
              frame.term(),
              timeMillis,
              command.kind(),
              command.session(),
              command.sequence(),
              command.acknowledged(),
              command.payload()));
      long index = firstIndex + entries.size() - 1;
      waiters.add(new Proposals.Waiter(index, frame.client(), frame.incarnation(), command.id()));
    }
  }

  /** Takes an entry that nobody waits for. */
  public void add(Entry entry) {
    entries.add(entry);
    bytes += entry.bytes();
  }

  /** Empties it; its waiters are told of to {@code proposals}. */
  public Entries takeAll(Proposals proposals) {
    Entries taken = Entries.of(List.copyOf(entries));
    waiters.forEach(proposals::add);
    clear();
    return taken;
  }

  /** Its first entries, of about so many bytes, stamped no earlier than that time. */
  List<Entry> peek(int maxBytes, long timeMillis) {
    List<Entry> first = new ArrayList<>();
    for (int size = 0; size < maxBytes && first.size() < entries.size(); ) {
      Entry next = entries.get(first.size());
      first.add(next.notBefore(timeMillis));
      size += next.bytes();
    }
    return first;
  }

  /** Removes its first entries, which stand in the log from {@code index} on. */
  void take(int count, long index, Proposals proposals) {
    int told = 0;
    while (told < waiters.size() && waiters.get(told).index() < firstIndex + count) {
      Proposals.Waiter waiter = waiters.get(told++);
      long place = index + waiter.index() - firstIndex;
      proposals.add(
          new Proposals.Waiter(place, waiter.client(), waiter.incarnation(), waiter.id()));
    }
    waiters.subList(0, told).clear();
    bytes -= Entry.bytes(entries.subList(0, count));
    entries.subList(0, count).clear();
    firstIndex += count;
  }

  /** Drops what is in it. */
  public void clear() {
    entries.clear();
    waiters.clear();
    bytes = 0;
  }
}
