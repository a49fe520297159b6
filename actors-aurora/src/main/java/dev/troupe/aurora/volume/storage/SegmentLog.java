package dev.troupe.aurora.volume.storage;

import dev.troupe.aurora.volume.Epoch;
import dev.troupe.aurora.volume.Host;
import dev.troupe.aurora.volume.Point;
import dev.troupe.aurora.volume.RedoRecord;
import dev.troupe.aurora.volume.storage.PageStore.Checkpoint;
import dev.troupe.aurora.volume.storage.RedoJournal.Appended;
import dev.troupe.aurora.volume.storage.RedoJournal.EpochEntered;
import dev.troupe.aurora.volume.storage.RedoJournal.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A segment's way into its journal: which records it takes, and which events it still needs. */
final class SegmentLog {
  /** An event, and the highest LSN in it. */
  private record Kept(long event, long lsn) {}

  final HotLog hot;
  private final Host host;
  private final Consumer<Object> journal;
  private final int group;
  private final ArrayDeque<Kept> kept = new ArrayDeque<>();
  private long lastEvent;

  // What has gone to the journal, whether or not it is durable yet.
  private long epoch;
  private long durableTail;
  private long gapless;
  private long pendingBytes;

  SegmentLog(Host host, Checkpoint from, Consumer<Object> journal) {
    this.host = host;
    this.journal = journal;
    this.group = from.group();
    this.hot = new HotLog(from);
    this.epoch = from.epoch().number();
  }

  /** The only epoch whose messages it takes. */
  long epoch() {
    return epoch;
  }

  /** Whether that epoch is on the disk, so that the segment may answer in it. */
  boolean isEpochDurable() {
    return hot.epoch().number() == epoch;
  }

  void enter(Epoch later) {
    if (later.number() > epoch) {
      epoch = later.number();
      gapless = 0;
      journal.accept(new EpochEntered(later));
    }
  }

  /**
   * Sends the records that are new to the journal. It may refuse them; they come again.
   *
   * @param crowded whether the node has all the redo that it may keep. Then it takes only those
   *     without which it could never merge.
   * @return whether an event is on its way
   */
  boolean append(Point durable, List<RedoRecord> records, boolean crowded) {
    long end = isEpochDurable() ? Math.max(gapless, hot.scl()) : 0;
    List<RedoRecord> fresh = new ArrayList<>(records);
    fresh.removeIf(record -> record.lsn() <= end || (isEpochDurable() && hot.has(record.lsn())));
    boolean follows = !fresh.isEmpty() && fresh.get(0).previousInGroup() == end;
    if (host.full
        || pendingBytes > 2 * host.settings.windowBytes()
        || (crowded && (!follows || hot.stable() > hot.merged()))) {
      fresh.clear();
    }
    if (fresh.isEmpty() && (host.full || durable.tail(group) <= durableTail)) {
      return false;
    }
    gapless = end;
    for (RedoRecord record : fresh) {
      gapless = record.previousInGroup() == gapless ? record.lsn() : gapless;
    }
    durableTail = Math.max(durableTail, durable.tail(group));
    pendingBytes += RedoRecord.bytes(fresh);
    journal.accept(new Appended(durable, fresh));
    return true;
  }

  long pendingBytes() {
    return pendingBytes;
  }

  void onStored(Stored stored) {
    long lsn = 0;
    if (stored.event() instanceof Appended appended) {
      for (RedoRecord record : appended.records()) {
        hot.add(record);
        lsn = Math.max(lsn, record.lsn());
      }
      hot.learn(appended.durable());
      pendingBytes = Math.max(0, pendingBytes - RedoRecord.bytes(appended.records()));
    } else if (stored.event() instanceof EpochEntered entered) {
      hot.enter(entered.epoch());
      epoch = Math.max(epoch, entered.epoch().number());
    }
    lastEvent = stored.number();
    kept.add(new Kept(lastEvent, lsn));
  }

  void onReplayed(long last) {
    lastEvent = last;
  }

  Checkpoint checkpoint(long merged) {
    return new Checkpoint(group, merged, hot.epoch(), hot.durable(), lastEvent);
  }

  /** Whether a checkpoint would let events go, even without a merge. */
  boolean hasSpentEvents() {
    return !kept.isEmpty() && kept.element().lsn() <= hot.merged();
  }

  /** Collects the garbage behind a checkpoint that is on the disk (Figure 4, step 7). */
  void onSaved(Checkpoint saved) {
    hot.mergedThrough(saved.merged());
    long spent = 0;
    while (!kept.isEmpty()
        && kept.element().event() <= saved.event()
        && kept.element().lsn() <= saved.merged()) {
      spent = kept.remove().event();
    }
    if (spent > 0) {
      journal.accept(new RedoJournal.Delete(spent));
    }
  }
}
