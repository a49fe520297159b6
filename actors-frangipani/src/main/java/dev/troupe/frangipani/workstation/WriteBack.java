package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.WorkstationSettings;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.layout.LogRecord;
import dev.troupe.frangipani.petal.Countdown;
import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.PetalClient;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes all that is dirty to Petal, one write-back at a time: the log record first, then the blocks
 * in place (§4). So a crash loses the last operations of a workstation, never one from the middle.
 * Metadata stay {@link Unplaced} until their lock is given up, or the record grows too long.
 *
 * <p>Beyond the paper, no metadata count before the data that they tell of, as in ext4's ordered
 * mode. Few data are in the record, and go in place beside it if {@link Intents} cover them. Many
 * go between the record and the metadata, whose first block commits the record. A file with a cut
 * always has its data in the record: its old bytes must stay until the commit.
 */
public final class WriteBack {
  /** Up to here, writing data twice is cheaper than putting all metadata in place. */
  public static final int FEW_BYTES = 40 << 10;

  private static final int WAITING_CLOSES = 8;
  private static final int CLOSE_TICKS = 3;

  private final LiveMount mount;
  private final Cache cache;
  private final PetalClient petal;
  private final Logs logs;
  private final WorkstationSettings settings;
  private final Unplaced unplaced = new Unplaced();
  private final Intents intents = new Intents();
  private final DeferredCuts deferred = new DeferredCuts();

  /** The locks whose blocks must go in place. */
  private final Set<Long> toPlace = new HashSet<>();

  private List<Call<Void>> awaitingNext = new ArrayList<>();
  private List<Call<Void>> awaitingThis = new ArrayList<>();
  private final List<Runnable> heldBack = new ArrayList<>();
  private List<Long> orphans = List.of();
  private boolean wanted;
  private boolean wantedSoon;
  private boolean placesAll;
  private boolean running;
  private boolean refused;
  private long count;
  private long sequence;
  private int maxParts;
  private long runningBytes;
  private long cleanAtNanos;
  private long writtenAtNanos;
  private long closedAtNanos;
  private long closesInBurst;

  WriteBack(LiveMount mount) {
    this.mount = mount;
    cache = mount.cache;
    petal = mount.petal;
    logs = new Logs(petal);
    settings = mount.settings.workstation();
    cleanAtNanos = mount.world.clock().monotonicNanos();
    writtenAtNanos = cleanAtNanos;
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
    return count + 1;
  }

  /** Asks for a write-back once {@code close-behind} has passed since the last one began. */
  void requestSoon() {
    wantedSoon = true;
  }

  /**
   * Without its helper, {@code umount} waits for nothing. So in a mounted folder the first closes
   * after a quiet time wait for Petal, though only briefly.
   */
  void onClose(long lock, Runnable then) {
    if (!cache.isDirty(lock)) {
      then.run();
      return;
    }
    long now = mount.world.clock().monotonicNanos();
    closesInBurst = now - closedAtNanos > settings.closeBehind().toNanos() ? 1 : closesInBurst + 1;
    closedAtNanos = now;
    wantedSoon |= cache.awaitsWriteBack(lock);
    if (mount.kernel == null || closesInBurst > WAITING_CLOSES) {
      then.run();
    } else {
      long number = cache.awaitsWriteBack(lock) ? request() : count;
      long lastTick = mount.ticks() + CLOSE_TICKS;
      mount.when(() -> hasEnded(number) || mount.ticks() >= lastTick, then);
    }
  }

  /** Runs the work when all that was asked for is durable, or Petal is full. */
  void afterRequested(Call<?> call, Runnable then) {
    long number = wanted || wantedSoon ? request() : count;
    mount.when(() -> call.isOver() || refused || hasEnded(number), then);
  }

  private boolean isTimeForNextBatch() {
    return wantedSoon
        && mount.world.clock().monotonicNanos() - writtenAtNanos
            >= settings.closeBehind().toNanos();
  }

  /** Begins to put in place what the lock covers. */
  void place(long lock) {
    toPlace.add(lock);
    wanted |= cache.awaitsWriteBack(lock);
  }

  /**
   * Begins to put in place all that has changed so far; false if that needs no further write-back.
   */
  boolean placeAll() {
    placesAll = cache.dirtyBytes() > 0 || !unplaced.isEmpty();
    wanted |= cache.dirtyBytes() > 0;
    return placesAll;
  }

  boolean isUnplaced(long lock) {
    return unplaced.anyUnder(lock);
  }

  /** The block, if it is in the log and Petal has an older version in place. */
  Optional<byte[]> unplaced(long block) {
    return unplaced.get(block);
  }

  boolean hasEnded(long number) {
    return number <= (running ? count - 1 : count);
  }

  /** Ends the call with the next write-back, or else with the one under way. */
  void sync(Call<Void> call, boolean needsNext) {
    if (needsNext) {
      wanted |= cache.dirtyBytes() > 0;
      awaitingNext.add(call);
    } else if (running) {
      awaitingThis.add(call);
    } else {
      call.succeed(null);
    }
  }

  /** After each message of the workstation. */
  void beginIfDue() {
    wanted |= !running && isTimeForNextBatch();
    boolean writesRecord = wanted || isFull();
    boolean places = placesAll || !toPlace.isEmpty() || deferred.areDue();
    if (running || !(writesRecord || places || !awaitingNext.isEmpty())) {
      return;
    }
    boolean all = placesAll;
    running = true;
    wanted = false;
    placesAll = false;
    count++;
    awaitingThis = awaitingNext;
    awaitingNext = new ArrayList<>();
    if (writesRecord) {
      writeDirty(all);
    } else {
      place(due(all), this::end);
    }
  }

  private void writeDirty(boolean all) {
    runningBytes = cache.dirtyBytes();
    cleanAtNanos = mount.world.clock().monotonicNanos();
    writtenAtNanos = cleanAtNanos;
    wantedSoon = false;
    mount.unwritten.onWriteBack();
    Cache.Dirty dirty = cache.takeDirty();
    if (Unplaced.bytes(dirty.ordered()) <= FEW_BYTES) {
      writeFew(dirty, all);
    } else {
      writeMany(dirty);
    }
    releaseWriters();
  }

  /**
   * The record counts at once. Its data go in place before a sync ends, since the cache may drop
   * them from then on. A replay repeats a cut until the inode is in place, so an inode with a cut
   * and data follows them. Otherwise a sync waits neither for cuts nor for metadata.
   */
  private void writeFew(Cache.Dirty dirty, boolean all) {
    List<Cut> earlier = deferred.takeBefore(dirty.metadata());
    List<Cut> cuts = dirty.logged().isEmpty() ? deferred.defer(dirty.cuts()) : dirty.cuts();
    boolean covered = intents.cover(dirty.undo());
    intents.end(dirty.metadata());
    intents.add(dirty.intents());
    unplaced.add(dirty.metadata());
    dirty.logged().forEach(put -> toPlace.add(Layout.lockOf(put.block())));
    List<Put> log =
        nextRecord(
            unplaced.all(),
            concat(concat(deferred.all(), cuts), intents.all()),
            concat(dirty.logged(), dirty.ordered()),
            Optional.empty());
    Runnable rest =
        () -> {
          if (all || !dirty.logged().isEmpty()) {
            putInPlace(cuts, dirty.logged(), due(all), () -> end(dirty));
          } else {
            onDurable(dirty);
            putInPlace(cuts, List.of(), due(false), this::end);
          }
        };
    petal.cut(earlier, () -> writeRecordAndData(log, dirty.ordered(), covered, rest));
  }

  /** The record may be undone, so it cannot stand for earlier ones. */
  private void writeMany(Cache.Dirty dirty) {
    List<Put> log =
        nextRecord(dirty.metadata(), dirty.cuts(), dirty.logged(), Optional.of(dirty.undo()));
    Runnable commit = () -> commit(dirty, () -> end(dirty));
    place(
        due(true), () -> writeRecordAndData(log, dirty.ordered(), dirty.undo().isEmpty(), commit));
  }

  /** Bytes beyond a file's end must wait for a record, or nobody would know of them. */
  private void writeRecordAndData(List<Put> log, List<Put> data, boolean atOnce, Runnable then) {
    if (atOnce) {
      petal.write(concat(log, data), then);
    } else {
      petal.write(log, () -> petal.write(data, then));
    }
  }

  /** It has the last record's orphans too: if it is undone, those that it frees are still there. */
  private List<Put> nextRecord(
      List<Put> metadata, List<Cut> cuts, List<Put> data, Optional<List<Cut>> undo) {
    List<Long> before = orphans;
    orphans = mount.orphans().all();
    List<Long> both = Stream.concat(orphans.stream(), before.stream()).distinct().toList();
    List<Put> log =
        new LogRecord(mount.lease(), ++sequence, metadata, cuts, both, data, undo)
            .blocks(mount.slot());
    maxParts = Math.max(maxParts, log.size());
    return log;
  }

  private List<Put> due(boolean all) {
    return all ? unplaced.all() : unplaced.due(toPlace, petal.map()::partitionOf);
  }

  private void place(List<Put> due, Runnable then) {
    intents.end(due);
    Runnable placed =
        () -> {
          unplaced.remove(due);
          then.run();
        };
    petal.cut(deferred.takeBefore(due), () -> petal.write(due, placed));
  }

  /**
   * The rest of a record that counts, since the next one will not have its cuts and data. Only an
   * inode with a cut must wait for them.
   */
  private void putInPlace(List<Cut> cuts, List<Put> data, List<Put> due, Runnable then) {
    Map<Boolean, List<Put>> hasCut = byCut(due, cuts);
    Countdown both = new Countdown();
    Runnable cutsEnded = both.part();
    place(hasCut.get(false), both.part());
    logs.putInPlace(cuts, data, List.of(), () -> place(hasCut.get(true), cutsEnded));
    both.whenAllEnded(then);
  }

  /**
   * Nothing undoes a cut, so a record that could be undone is committed by other metadata first.
   */
  private void commit(Cache.Dirty dirty, Runnable then) {
    Map<Boolean, List<Put>> hasCut = byCut(dirty.metadata(), dirty.cuts());
    petal.write(
        hasCut.get(false),
        () -> logs.putInPlace(dirty.cuts(), dirty.logged(), hasCut.get(true), then));
  }

  private static Map<Boolean, List<Put>> byCut(List<Put> metadata, List<Cut> cuts) {
    Set<Long> inodes =
        cuts.stream().map(cut -> Layout.lockOf(cut.block())).collect(Collectors.toSet());
    return metadata.stream()
        .collect(Collectors.partitioningBy(put -> inodes.contains(put.block())));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }

  private void onDurable(Cache.Dirty dirty) {
    dirty.onWritten().run();
    mount.unwritten.onDurable();
    runningBytes = 0;
    endSyncs();
  }

  private void endSyncs() {
    awaitingThis.forEach(call -> call.succeed(null));
    awaitingThis.clear();
  }

  private void end(Cache.Dirty dirty) {
    onDurable(dirty);
    end();
  }

  private void end() {
    running = false;
    refused = false;
    toPlace.clear(); // the clerk asks again for those that are still dirty
    mount.clerk.onClean();
    endSyncs();
  }

  /**
   * Even Petal's reserve is used up. The write-back goes on when there is space, but nobody waits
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
    deferred.tick();
    awaitingNext.removeIf(Call::isOver);
    awaitingThis.removeIf(Call::isOver);
    releaseWriters(); // those that have not timed out come back
    if (cache.dirtyBytes() == 0 && unplaced.isEmpty()) {
      cleanAtNanos = now;
    } else if (now - cleanAtNanos >= settings.writeBehind().toNanos()) {
      placeAll();
    }
  }

  /** When nothing is dirty, and nothing will be. */
  void eraseLog(Runnable then) {
    if (maxParts == 0) {
      then.run();
    } else {
      logs.erase(mount.slot(), maxParts, then);
    }
  }

  boolean isIdle() {
    return !running && !wanted && !placesAll;
  }

  long unwrittenBytes() {
    return runningBytes + cache.dirtyBytes();
  }

  long count() {
    return count;
  }
}
