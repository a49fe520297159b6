package dev.troupe.gfs.master;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.Sweep;
import dev.troupe.gfs.master.chunks.Garbage;
import dev.troupe.gfs.master.chunks.GarbageRules;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.HiddenName;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.metadata.table.TableSweep;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The master's regular scan of the namespace (§4.4). What was hidden long enough expires, expired
 * folders are taken apart, and deleted files and abandoned drafts are forgotten.
 */
final class Deletions {

  /** Names or chunks of each step in a tick, so that clients hardly wait. */
  private static final int PART = 1_000;

  private static final int MAX_EXPIRED_EARLY = 10 * PART;

  private static final int MAX_PASSED_OVER = 10 * PART;

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Garbage garbage;
  private final HeapCapacity room;
  private final TableSweep unnamed = new TableSweep(PART);
  private final Sweep used = new Sweep(10 * PART);

  /** By the id of a draft, as far as this incarnation of the master knows. */
  private final TreeMap<Long, Use> drafts = new TreeMap<>();

  /** When space was last enough, or was last made. */
  private long relievedNanos;

  /** When somebody last worked on a draft. */
  private record Use(long fileId, long nanos) {}

  /**
   * @param sinceNanos when this incarnation of the master began
   */
  Deletions(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Garbage garbage,
      HeapCapacity room,
      long sinceNanos) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.garbage = garbage;
    this.room = room;
    this.relievedNanos = sinceNanos;
  }

  /** Somebody works on this draft. */
  void draftUsed(long fileId, long nanos) {
    drafts.put(fileId, new Use(fileId, nanos));
  }

  void tick(Turn turn) {
    expire(turn, PART, name -> GarbageRules.hasExpired(name, settings, turn.millis()));
    relieve(turn);
    if (turn.state().names().hasGarbage()) {
      turn.record(new GfsEvent.Collected(PART));
    }
    forget(turn);
    for (Use use : used.next(drafts)) {
      FileEntry file = turn.state().names().file(use.fileId());
      if (file == null || !file.isDraft()) {
        drafts.remove(use.fileId());
      }
    }
  }

  /**
   * The oldest, up to the first that is not due. Those that are dated ahead stay, since the clock
   * may be wrong now, but they hold up no others.
   */
  private static void expire(Turn turn, int max, Predicate<HiddenName> due) {
    List<Long> ids = new ArrayList<>();
    int passedOver = 0;
    for (HiddenName name : turn.state().names().hidden().after(0)) {
      if (GarbageRules.isAhead(name.millis(), turn.millis())) {
        if (++passedOver == MAX_PASSED_OVER) {
          break;
        }
      } else if (ids.size() < max && due.test(name)) {
        ids.add(name.id());
      } else {
        break;
      }
    }
    if (!ids.isEmpty()) {
      turn.record(new GfsEvent.Expired(ids, false));
    }
  }

  /**
   * Beyond the paper, which lets its users suffer this (§4.4.2): where writers would soon be
   * refused, the oldest tenth of what is hidden goes early, and the next two heartbeats later.
   *
   * <p>The shortage must have lasted that long, because a chunkserver that has just started tells
   * of no space. A new master may not have heard of those that have some.
   */
  private void relieve(Turn turn) {
    Namespace names = turn.state().names();
    boolean disks =
        !locations.awaitsReports(turn) && GarbageRules.lackSpace(servers.all(), settings);
    // During a snapshot nothing is forgotten, so all would expire in vain.
    boolean frees = names.hidden().size() > 0 && turn.state().snapshot() == null;
    if (!frees || !(disks || room.isShort(turn.state()))) {
      relievedNanos = turn.nanos();
    } else if (!names.hasGarbage()
        && turn.nanos() - relievedNanos >= 2 * settings.heartbeat().toNanos()) {
      relievedNanos = turn.nanos();
      int tenth = tenth(names, disks ? Totals::space : tree -> tree.files() + tree.folders());
      // Younger ones would free nothing yet, since their readers get that time.
      expire(turn, tenth, name -> GarbageRules.isForgotten(name.millis(), settings, turn.millis()));
    }
  }

  /** How many of the oldest deletions are a tenth of all, by their number and by their size. */
  private static int tenth(Namespace names, ToLongFunction<Totals> size) {
    long missing = size.applyAsLong(names.folder(FolderRow.HIDDEN).below()) / 10;
    int count = 0;
    for (HiddenName name : names.hidden().after(0)) {
      if (count == MAX_EXPIRED_EARLY || (count > names.hidden().size() / 10 && missing <= 0)) {
        break;
      }
      missing -= size.applyAsLong(names.totals(names.child(FolderRow.HIDDEN, name.name())));
      count++;
    }
    return count;
  }

  /**
   * An upload that was given up has no readers to wait for. It may be what has filled the disks.
   */
  private boolean isInTheWay(FileEntry file) {
    return file.kind() == FileKind.PLAIN
        && file.length() == 0
        && GarbageRules.lackSpace(servers.all(), settings);
  }

  private void forget(Turn turn) {
    List<Long> old = new ArrayList<>();
    List<Long> handles = new ArrayList<>();
    for (FileEntry file : unnamed.next(turn.state().names().unnamed())) {
      if (file.isDraft()) {
        Use last = drafts.computeIfAbsent(file.id(), id -> new Use(id, turn.nanos()));
        if (GarbageRules.isGivenUp(last.nanos(), settings, turn.nanos())) {
          turn.record(new GfsEvent.DraftDropped(file.id()));
        }
      } else if (handles.size() < 10 * PART
          && turn.state().snapshot() == null // It may have yet to copy the file.
          && (GarbageRules.isForgotten(file.deletedMillis(), settings, turn.millis())
              || isInTheWay(file))) {
        old.add(file.id());
        handles.addAll(file.chunks());
      }
    }
    if (!old.isEmpty()) {
      turn.record(new GfsEvent.Forgotten(old));
      handles.forEach(handle -> garbage.check(turn, handle));
    }
  }
}
