package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.petal.PetalClient;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes all that is dirty to Petal, one write-back at a time: the log record first, then the blocks
 * in place (§4). So a crash loses the last operations of a workstation, never one from the middle.
 *
 * <p>Beyond the paper, no metadata counts before the data that it tells of, as in ext4's ordered
 * mode. The data go between the record and the metadata, whose first block commits the record. A
 * file with a cut has its data in the record: its old bytes must stay until the commit.
 */
final class WriteBack {
  private final LiveMount mount;
  private final Cache cache;
  private final PetalClient petal;
  private final Logs logs;
  private final WorkstationSettings settings;
  private List<Call<Void>> awaitingNext = new ArrayList<>();
  private List<Call<Void>> awaitingThis = new ArrayList<>();
  private final List<Runnable> heldBack = new ArrayList<>();
  private List<Long> orphans = List.of();
  private boolean wanted;
  private boolean running;
  private boolean refused;
  private long sequence;
  private int mostParts;
  private long runningBytes;
  private long cleanAtNanos;

  WriteBack(LiveMount mount) {
    this.mount = mount;
    cache = mount.cache;
    petal = mount.petal;
    logs = new Logs(petal);
    settings = mount.settings.workstation();
    cleanAtNanos = mount.world.clock().monotonicNanos();
  }

  /** Holds a writer back while too much is dirty. */
  void admit(String subject) {
    if (refused) {
      throw Reason.NO_SPACE.at(subject);
    } else if (isFull()) {
      throw new Transaction.Miss(heldBack::add);
    }
  }

  private boolean isFull() {
    return cache.dirtyBytes() >= settings.dirtyLimit()
        || cache.loggedBytes() >= settings.loggedLimit();
  }

  /** Asks for a write-back, even of nothing but the list of orphans, and returns its number. */
  long request() {
    wanted = true;
    return sequence + 1;
  }

  boolean hasEnded(long number) {
    return number <= (running ? sequence - 1 : sequence);
  }

  /** Ends the call with the next write-back, or else with the one under way. */
  void sync(Call<Void> call, boolean needsNext) {
    if (needsNext) {
      request();
      awaitingNext.add(call);
    } else if (running) {
      awaitingThis.add(call);
    } else {
      call.succeed(null);
    }
  }

  /** After each message of the workstation. */
  void beginIfDue() {
    if (running || !(wanted || isFull())) {
      return;
    }
    running = true;
    wanted = false;
    runningBytes = cache.dirtyBytes();
    cleanAtNanos = mount.world.clock().monotonicNanos();
    awaitingThis = awaitingNext;
    awaitingNext = new ArrayList<>();
    Cache.Dirty dirty = cache.takeDirty();
    List<Put> log = nextRecord(dirty).blocks(mount.slot());
    mostParts = Math.max(mostParts, log.size());
    Runnable commit = () -> commit(dirty);
    if (dirty.undo().isEmpty()) {
      petal.write(Stream.concat(log.stream(), dirty.ordered().stream()).toList(), commit);
    } else {
      petal.write(log, () -> petal.write(dirty.ordered(), commit));
    }
    releaseWriters();
  }

  /** It has the last record's orphans too: if it is undone, those that it frees are still there. */
  private LogRecord nextRecord(Cache.Dirty dirty) {
    List<Long> before = orphans;
    orphans = mount.orphans().all();
    return new LogRecord(
        mount.lease(),
        ++sequence,
        dirty.metadata(),
        dirty.cuts(),
        Stream.concat(orphans.stream(), before.stream()).distinct().toList(),
        dirty.logged(),
        dirty.ordered().isEmpty() ? Optional.empty() : Optional.of(dirty.undo()));
  }

  /**
   * Nothing undoes a cut, so a record that could be undone is committed by other metadata first.
   */
  private void commit(Cache.Dirty dirty) {
    Set<Long> cutInodes =
        dirty.cuts().stream().map(cut -> Layout.lockOf(cut.block())).collect(Collectors.toSet());
    Map<Boolean, List<Put>> isEarly =
        dirty.metadata().stream()
            .collect(
                Collectors.partitioningBy(
                    put -> !dirty.ordered().isEmpty() && !cutInodes.contains(put.block())));
    petal.write(
        isEarly.get(true),
        () -> logs.putInPlace(dirty.cuts(), dirty.logged(), isEarly.get(false), () -> end(dirty)));
  }

  private void end(Cache.Dirty dirty) {
    running = false;
    refused = false;
    runningBytes = 0;
    dirty.onWritten().run();
    mount.clerk.onClean();
    awaitingThis.forEach(call -> call.succeed(null));
    awaitingThis.clear();
  }

  /**
   * Even Petal's reserve is used up. The write-back goes on when there is room, but nobody waits
   * for that.
   */
  void onNoSpace() {
    refused = running;
    Stream.concat(awaitingThis.stream(), awaitingNext.stream())
        .forEach(call -> call.fail(Reason.NO_SPACE));
    releaseWriters();
  }

  private void releaseWriters() {
    heldBack.forEach(Runnable::run);
    heldBack.clear();
  }

  void tick(long now) {
    awaitingNext.removeIf(Call::isOver);
    awaitingThis.removeIf(Call::isOver);
    releaseWriters(); // those that have not timed out come back
    if (cache.dirtyBytes() == 0) {
      cleanAtNanos = now;
    } else if (now - cleanAtNanos >= settings.writeBehind().toNanos()) {
      request();
    }
  }

  /** When nothing is dirty, and nothing will be. */
  void eraseLog(Runnable then) {
    if (mostParts == 0) {
      then.run();
    } else {
      logs.erase(mount.slot(), mostParts, then);
    }
  }

  boolean isIdle() {
    return !running && !wanted;
  }

  long unwrittenBytes() {
    return runningBytes + cache.dirtyBytes();
  }

  long count() {
    return sequence;
  }
}
