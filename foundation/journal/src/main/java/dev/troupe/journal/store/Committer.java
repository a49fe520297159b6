package dev.troupe.journal.store;

import dev.troupe.journal.DamagedJournalException;
import dev.troupe.journal.Disk;
import dev.troupe.journal.JournalClosedException;
import dev.troupe.journal.JournalException;
import dev.troupe.journal.JournalFullException;
import dev.troupe.journal.JournalMetrics;
import dev.troupe.journal.JournalSettings;
import dev.troupe.journal.JournalUnavailableException;
import dev.troupe.journal.SequenceConflictException;
import dev.troupe.journal.SequenceGapException;
import dev.troupe.journal.SyncTimes;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.disk.NoRoom;
import dev.troupe.journal.disk.Reserve;
import dev.troupe.journal.disk.Room;
import dev.troupe.journal.stream.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The writer: one thread that takes what waits and makes it durable with one sync (group commit).
 *
 * <p>After a failure it acknowledges nothing more until the files were closed, opened and read
 * back, which it tries by itself with growing pauses; meanwhile requests fail at once. Damage ends
 * the trying.
 */
final class Committer implements Runnable {
  private static final long IDLE_MILLIS = 60_000;

  private final JournalSettings settings;
  private final Disk disk;
  private final RequestQueue queue;
  private final Counters counters;
  private final Room room;
  private final Reserve reserve;
  private final AtomicReference<Exception> failureBeside = new AtomicReference<>();
  final boolean isNew;
  private volatile Engine engine;
  private volatile Engine opened;
  private volatile JournalException failure;
  private volatile boolean abandoned;
  private KnownHeads heads;
  private long pauseMillis;
  private long retryAtNanos;
  private List<Request> serving = List.of();

  /** Opens the files, on the caller's thread. */
  Committer(JournalSettings settings, Disk disk, RequestQueue queue, Counters counters)
      throws IOException {
    this.settings = settings;
    this.disk = disk;
    this.queue = queue;
    this.counters = counters;
    this.room = new Room(disk, settings.dir(), settings.minFreeBytes());
    this.reserve = new Reserve(disk, settings.dir(), settings.reserveBytes());
    this.isNew = new Inspection(settings, disk).isEmpty();
    openFirst();
  }

  private void openFirst() throws IOException {
    try {
      openEngine();
    } catch (IOException | JournalFullException | JournalUnavailableException e) {
      if (!(asFailure(e) instanceof JournalFullException) || !releaseReserve()) {
        throw e;
      }
      openEngine();
    }
  }

  private void openEngine() throws IOException {
    failureBeside.set(null);
    if (opened != null && !opened.isClosed()) {
      throw new JournalUnavailableException("the files are still being closed");
    }
    opened = Engine.open(settings, disk, opened == null, this::failedBeside);
    heads = new KnownHeads(opened.events()::highest);
    pauseMillis = 0;
    failure = null;
    engine = opened;
    counters.state = JournalMetrics.State.OPEN;
    restoreReserve();
  }

  private void restoreReserve() {
    try {
      reserve.restoreIfRoom(settings.minFreeBytes());
    } catch (IOException e) {
      JournalLog.reserveFailed(settings.dir(), e);
    }
  }

  /** Whether there was a reserve to give up. */
  private boolean releaseReserve() {
    try {
      if (reserve.release()) {
        JournalLog.reserveReleased(settings.dir());
        return true;
      }
    } catch (IOException e) {
      JournalLog.reserveFailed(settings.dir(), e);
    }
    return false;
  }

  /** What can be read; throws if nothing can at the moment. */
  Events events() {
    return engine().events();
  }

  Engine engine() {
    Engine open = engine;
    if (open != null) {
      return open;
    }
    JournalException why = failure;
    throw why != null ? why : new JournalClosedException("the journal is closed");
  }

  /** Makes the writer end without another write or flush, as a crash would. */
  void abandon() {
    abandoned = true;
    queue.close();
  }

  @Override
  public void run() {
    try {
      List<Request> group = queue.take(settings.groupBytes(), waitMillis());
      while (group != null) {
        reactTo(failureBeside.getAndSet(null));
        if (engine == null && failure != null) {
          reopenIfDue();
        }
        if (!group.isEmpty()) {
          serve(group);
        }
        group = queue.take(settings.groupBytes(), waitMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      end();
    }
  }

  private void end() {
    queue.close();
    refuse(serving, new JournalClosedException("the journal's writer ended"));
    refuse(queue.drain(), new JournalClosedException("the journal is closed"));
    Engine open = engine;
    engine = null;
    counters.state = JournalMetrics.State.CLOSED;
    if (open != null) {
      open.close(!abandoned);
    }
  }

  /** Whether the files may have another owner; false also if they could not be closed in time. */
  boolean hasLetGo() {
    return engine == null && opened.isClosed();
  }

  private long waitMillis() {
    if (engine != null || failure instanceof DamagedJournalException) {
      return IDLE_MILLIS;
    }
    return Math.max(1, (retryAtNanos - System.nanoTime()) / 1_000_000);
  }

  private void serve(List<Request> group) {
    serving = group;
    if (abandoned) {
      refuse(group, new JournalClosedException("the journal was abandoned"));
      return;
    }
    if (engine == null) {
      refuse(group, failure);
      return;
    }
    try {
      commit(group);
      heads.trim();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      fail(e);
      refuse(group, failure);
    }
  }

  /** The request as it goes into the frame; null if it has been refused. */
  private Request admit(Request request) throws IOException {
    Throwable why = request.failureBefore();
    if (why == null && request.writes() && !hasRoomFor(request)) {
      becomeFull();
      why = full(null);
    }
    if (why == null && request.step() != null) {
      return request.with(heads.admit(request.step()));
    }
    if (why == null) {
      try {
        return request.with(heads.admit(request.operations()));
      } catch (SequenceConflictException | SequenceGapException e) {
        why = e;
      }
    }
    refuse(List.of(request), why);
    return null;
  }

  private boolean hasRoomFor(Request request) throws IOException {
    if (!room.isFor(request.bytes(), reserve.missing())) {
      return false;
    }
    if (reserve.missing() > 0) {
      restoreReserve(); // Under a quota only the attempt shows whether there is room.
      if (reserve.missing() > 0) {
        return false;
      }
    }
    counters.state = JournalMetrics.State.OPEN;
    return true;
  }

  /** What is deleted by now makes room at once: no further delete may come to ask for that. */
  private void becomeFull() throws IOException {
    if (counters.state != JournalMetrics.State.FULL) {
      counters.state = JournalMetrics.State.FULL;
      engine.reclaim();
    }
  }

  private JournalFullException full(Throwable cause) {
    return new JournalFullException(
        "the disk of " + settings.dir() + " has no room for writes; deletes are taken", cause);
  }

  private void commit(List<Request> asked) throws IOException {
    List<Request> group = new ArrayList<>(asked.size());
    List<Operation> operations = new ArrayList<>();
    for (Request request : asked) {
      Request admitted = admit(request);
      if (admitted != null) {
        group.add(admitted);
        operations.addAll(admitted.operations());
      }
    }
    try {
      if (!operations.isEmpty()) {
        SyncTimes before = counters.syncTimes;
        long began = System.nanoTime();
        engine.commit(operations, counters.state == JournalMetrics.State.FULL);
        counters.syncTimes = before.plus(Duration.ofNanos(System.nanoTime() - began));
        counters.syncs.incrementAndGet();
        counters.groups.incrementAndGet();
      }
      acknowledge(group);
    } catch (JournalFullException e) {
      refuseWritesOnly(group, e);
    }
  }

  /** Nothing was written: there was no room for another file. Deletes have room of their own. */
  private void refuseWritesOnly(List<Request> group, JournalFullException why) throws IOException {
    becomeFull();
    heads.clear();
    List<Request> others = new ArrayList<>();
    for (Request request : group) {
      if (request.writes()) {
        refuse(List.of(request), full(why));
      } else {
        others.add(request);
      }
    }
    if (others.size() == group.size()) {
      refuse(group, why);
    } else if (!others.isEmpty()) {
      commit(others);
    }
  }

  private void acknowledge(List<Request> group) {
    for (Request request : group) {
      counters.acknowledged(request);
    }
    for (Request request : group) {
      request.done().complete(null);
    }
  }

  private void refuse(List<Request> group, Throwable why) {
    for (Request request : group) {
      if (!request.done().isDone()) {
        counters.refused.incrementAndGet();
        request.fail(why);
      }
    }
  }

  // From here on: what happens after a failure.

  /** Called by a thread of the housekeeper's. */
  private void failedBeside(Exception e) {
    failureBeside.compareAndSet(null, e);
    queue.wake();
  }

  private void reactTo(Exception beside) {
    if (beside != null && engine != null && !abandoned) {
      fail(beside);
    }
  }

  private void fail(Throwable cause) {
    Engine failed = engine;
    engine = null;
    failure = asFailure(cause);
    if (failure instanceof DamagedJournalException) {
      counters.state = JournalMetrics.State.DAMAGED;
      JournalLog.damaged(settings.dir(), cause);
    } else {
      counters.state = JournalMetrics.State.REOPENING;
      if (failure instanceof JournalFullException) {
        releaseReserve();
      }
      pause();
      JournalLog.failed(settings.dir(), cause, pauseMillis);
    }
    failed.close(false);
  }

  private JournalException asFailure(Throwable cause) {
    if (cause instanceof DamagedJournalException damaged) {
      return damaged;
    }
    long largestFile = Math.max(settings.segmentBytes(), settings.writeBufferBytes());
    if (NoRoom.explains(cause, disk, settings.dir(), largestFile)) {
      return full(cause);
    }
    return new JournalUnavailableException(
        settings.dir() + " failed and is being opened again: " + cause.getMessage(), cause);
  }

  private void pause() {
    Duration least = settings.reopenAtLeast();
    pauseMillis =
        Math.min(Math.max(least.toMillis(), pauseMillis * 2), settings.reopenAtMost().toMillis());
    retryAtNanos = System.nanoTime() + pauseMillis * 1_000_000;
  }

  private void reopenIfDue() {
    if (failure instanceof DamagedJournalException
        || abandoned
        || System.nanoTime() - retryAtNanos < 0) {
      return;
    }
    try {
      openEngine();
      counters.reopened.incrementAndGet();
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      failure = asFailure(e);
      if (failure instanceof JournalFullException && releaseReserve()) {
        return; // with that room, at once
      }
      if (failure instanceof DamagedJournalException) {
        counters.state = JournalMetrics.State.DAMAGED;
        JournalLog.damaged(settings.dir(), e);
      } else {
        pause();
        boolean longest = pauseMillis >= settings.reopenAtMost().toMillis();
        JournalLog.stillFailed(settings.dir(), e, pauseMillis, longest);
      }
    }
  }
}
