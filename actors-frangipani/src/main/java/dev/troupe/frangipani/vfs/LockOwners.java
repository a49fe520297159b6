package dev.troupe.frangipani.vfs;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.OpenFile;
import dev.troupe.frangipani.layout.Inode;
import dev.troupe.frangipani.layout.Inode.Range;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.lock.Mode;
import dev.troupe.frangipani.workstation.FileRules;
import dev.troupe.frangipani.workstation.Handles;
import dev.troupe.frangipani.workstation.Mount;
import dev.troupe.frangipani.workstation.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tracks which of a kernel's processes and open files hold advisory locks. An owner gets a new
 * number after each close, so a release that is still under way cannot take its later locks.
 */
final class LockOwners {
  private record Holder(long number, long owner, int pid, OpenFile file) {}

  private final Map<Long, List<Holder>> byInode = new HashMap<>();
  private long changes;

  Optional<ByteLock> conflict(Transaction tx, OpenFile open, ByteLock lock) {
    Inode file = tx.inode(open, Mode.SHARED);
    Range wanted = range(tx, holder(open, lock), lock);
    return RangeRules.conflict(held(tx, file), wanted)
        .map(
            range ->
                new ByteLock(
                    0,
                    range.lease() == wanted.lease() ? pidOf(open, range) : 0,
                    range.shared() ? ByteLock.Type.SHARED : ByteLock.Type.EXCLUSIVE,
                    range.from(),
                    range.to()));
  }

  /** False if another owner is in the way. */
  boolean set(Transaction tx, OpenFile open, ByteLock lock) {
    boolean unlocks = lock.type() == ByteLock.Type.NONE;
    Inode file = tx.inode(open, unlocks ? Mode.EXCLUSIVE : Mode.SHARED);
    Holder holder = holder(open, lock);
    Range wanted = range(tx, holder, lock);
    List<Range> held = held(tx, file);
    boolean granted = !unlocks && RangeRules.conflict(held, wanted).isEmpty();
    if (granted) {
      store(tx, file, RangeRules.with(held, wanted));
      tx.onCommit(() -> remember(holder));
    } else if (unlocks || lock.from() == ByteLock.FLOCK) {
      // As on Linux, or two readers that both upgrade their flock would wait for ever.
      store(tx, file, RangeRules.without(held, wanted));
    }
    return granted || unlocks;
  }

  /** Marks a file whose mapping was written, until the file is closed. */
  void onPagesWritten(Transaction tx, OpenFile open, Inode file) {
    if (file.ranges.size() < FileRules.MAX_RANGES) {
      set(tx, open, ByteLock.mapping(open.number));
    }
  }

  static boolean isMappedElsewhere(Transaction tx, Inode file) {
    return held(tx, file).stream()
        .anyMatch(
            range -> range.from() == ByteLock.MAPPING && range.lease() != tx.writer().lease());
  }

  /** Becomes true when a lock that was just refused may be free. */
  BooleanSupplier mayHaveChanged(Mount mount, OpenFile open) {
    long seen = changes;
    return () ->
        changes != seen || !mount.clerk.permits(Layout.inode(open.inode), Mode.SHARED, false);
  }

  /** A process has closed one of its descriptors of the file. */
  void releaseOwner(Mount mount, OpenFile open, long owner, Runnable then) {
    release(mount, open, holder -> holder.owner() == owner, then);
  }

  /** The last descriptor of the open file is closed. */
  void releaseFile(Mount mount, OpenFile open, Runnable then) {
    release(mount, open, holder -> holder.file().equals(open), then);
  }

  private void release(Mount mount, OpenFile open, Predicate<Holder> ends, Runnable then) {
    Set<Long> numbers = new HashSet<>();
    if (byInode.containsKey(open.inode)) {
      holders(mount, open).filter(ends).forEach(holder -> numbers.add(holder.number()));
      byInode.get(open.inode).removeIf(ends);
      byInode.remove(open.inode, List.of());
    }
    if (numbers.isEmpty()) {
      then.run();
      return;
    }
    removeRanges(mount, open.inode, numbers);
    // A process that exits takes no signal, so it must not wait for a cluster that is away.
    mount.when(() -> numbers.isEmpty() || !mount.isUsable(), then);
  }

  /** Goes on until it has succeeded, even on a full disk, and then empties the set. */
  private void removeRanges(Mount mount, long inode, Set<Long> numbers) {
    Runnable done = mount.leaveToSuccessor(next -> removeRanges(next, inode, numbers));
    mount.inBackground(
        "unlock",
        tx -> {
          Inode file = tx.inode(inode, Mode.EXCLUSIVE);
          long lease = tx.writer().lease();
          store(
              tx,
              file,
              file.ranges.stream()
                  .filter(range -> range.lease() != lease || !numbers.contains(range.holder()))
                  .toList());
          tx.onCommit(numbers::clear);
        },
        () -> {
          long tick = mount.ticks();
          mount.when(
              () -> numbers.isEmpty() || mount.ticks() > tick,
              () -> {
                done.run();
                if (!numbers.isEmpty()) {
                  removeRanges(mount, inode, numbers);
                }
              });
        });
  }

  private void store(Transaction tx, Inode file, List<Range> ranges) {
    if (ranges.size() > FileRules.MAX_RANGES) {
      throw Reason.NO_LOCKS.at("inode " + file.number());
    } else if (!ranges.equals(file.ranges)) {
      tx.edit(file).ranges = ranges;
      tx.onCommit(() -> changes++);
    }
  }

  private void remember(Holder holder) {
    List<Holder> holders = byInode.computeIfAbsent(holder.file().inode, inode -> new ArrayList<>());
    if (!holders.contains(holder)) {
      holders.add(holder);
    }
  }

  private Holder holder(OpenFile open, ByteLock lock) {
    return holders(open.mount, open)
        .filter(holder -> holder.owner() == lock.owner())
        // The kernel may reuse a closed file's number before it has reported the close.
        .filter(holder -> lock.from() != ByteLock.FLOCK || holder.file().equals(open))
        .findFirst()
        .orElseGet(() -> new Holder(open.mount.nextHandle(), lock.owner(), lock.pid(), open));
  }

  private int pidOf(OpenFile open, Range range) {
    return holders(open.mount, open)
        .filter(holder -> holder.number() == range.holder())
        .mapToInt(Holder::pid)
        .findFirst()
        .orElse(0);
  }

  private Stream<Holder> holders(Handles mount, OpenFile open) {
    return byInode.getOrDefault(open.inode, List.of()).stream()
        .filter(holder -> holder.file().mount.equals(mount));
  }

  private static List<Range> held(Transaction tx, Inode file) {
    return file.ranges.stream().filter(range -> !tx.writer().isOver(range.lease())).toList();
  }

  private static Range range(Transaction tx, Holder holder, ByteLock lock) {
    return new Range(
        tx.writer().lease(),
        holder.number(),
        lock.from(),
        lock.to(),
        lock.type() == ByteLock.Type.SHARED);
  }
}
