package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.Clerk.State;
import dev.troupe.frangipani.lock.LockMessage.Release;
import dev.troupe.frangipani.lock.LockMessage.Request;
import dev.troupe.frangipani.petal.Put;
import java.util.List;

/**
 * The state of a lock at a clerk, and its transitions (§5, §6). {@link LockTable} is the server's
 * side of the same four messages.
 *
 * <pre>
 * state          sends Request  gets Grant         gets Revoke  sends Release
 * None           Requested      -                  ignores it   -
 * Requested      -              the mode, idle     ignores it   -
 * SharedIdle     stays          ExclusiveIdle      Revoking     -
 * SharedBusy     stays          ExclusiveBusy      Revoking     -
 * ExclusiveIdle  -              -                  Revoking     -
 * ExclusiveBusy  -              -                  Revoking     -
 * Revoking       stays          ExclusiveBusy      stays        None, Requested or SharedIdle
 * </pre>
 *
 * <p>A lock is busy while an operation uses it. {@link Revoking#answerRevoke} gives it up. Beyond
 * the paper, None and Requested may hold it as {@link Mode#OPEN}, until {@link #onClosed}.
 */
abstract sealed class LockState {
  final State kind;
  final Mode held;

  /** The mode of the request that is under way; {@code NONE} if there is no request. */
  final Mode requested;

  private LockState(State kind, Mode held, Mode requested) {
    this.kind = kind;
    this.held = held;
    this.requested = requested;
  }

  /** Whether a new operation may use the lock in this mode. */
  boolean admits(Mode mode) {
    return held.covers(mode);
  }

  /** An operation needs the lock in this mode. */
  void request(ClerkLock lock, Mode mode) {}

  /** A grant also ends a revoke: the server revokes again if it still needs to. */
  final void onGrant(ClerkLock lock, Mode mode) {
    lock.become(
        switch (mode) {
          case EXCLUSIVE -> lock.isInUse() ? ExclusiveBusy.INSTANCE : ExclusiveIdle.INSTANCE;
          case SHARED -> lock.isInUse() ? new SharedBusy(Mode.NONE) : new SharedIdle(Mode.NONE);
          case NONE, OPEN -> new None(mode);
        });
    lock.proceed();
  }

  /** The server asks the clerk to keep no more than this mode. */
  void onRevoke(ClerkLock lock, Mode keep) {
    if (!keep.covers(held)) {
      lock.become(new Revoking(held, requested, keep, Revoking.Phase.BEFORE_WRITE_BACK));
      lock.proceed();
    }
  }

  /** The clerk releases the lock of its own accord, and lets no new operation in before that. */
  final void giveUp(ClerkLock lock) {
    if (!Mode.OPEN.covers(held)) {
      lock.become(new Revoking(held, requested, Mode.OPEN, Revoking.Phase.AFTER_WRITE_BACK));
      lock.proceed();
    }
  }

  /** The first operation begins to use the lock. */
  void onBusy(ClerkLock lock) {}

  /** The last operation has stopped using the lock. */
  void onIdle(ClerkLock lock) {}

  /** The workstation has closed the file. */
  final void onClosed(ClerkLock lock) {
    if (held == Mode.OPEN) {
      release(lock, Mode.NONE, List.of());
      lock.proceed();
    }
  }

  /** A write-back has ended that the lock has asked for. */
  void onWrittenBack(ClerkLock lock) {
    lock.proceed();
  }

  /** The kernel has written and dropped its pages. */
  void onUnmapped(ClerkLock lock) {}

  /** Does what the last change has made possible. */
  void proceed(ClerkLock lock) {
    lock.serveWaiters();
  }

  /** The clerk has the lock in no mode that lets it cache. */
  static final class None extends LockState {
    None(Mode held) {
      super(State.NONE, held, Mode.NONE);
    }

    @Override
    void request(ClerkLock lock, Mode mode) {
      sendRequest(lock, mode, new Requested(held, mode));
    }
  }

  /** The clerk waits for a grant. */
  static final class Requested extends LockState {
    Requested(Mode held, Mode requested) {
      super(State.REQUESTED, held, requested);
    }
  }

  /** The workstation may cache and read, and no operation does so at the moment. */
  static final class SharedIdle extends LockState {
    SharedIdle(Mode requested) {
      super(State.SHARED_IDLE, Mode.SHARED, requested);
    }

    @Override
    void request(ClerkLock lock, Mode mode) {
      sendRequest(lock, mode, new SharedIdle(mode));
    }

    @Override
    void onBusy(ClerkLock lock) {
      lock.become(new SharedBusy(requested));
    }
  }

  /** Operations read under the lock. */
  static final class SharedBusy extends LockState {
    SharedBusy(Mode requested) {
      super(State.SHARED_BUSY, Mode.SHARED, requested);
    }

    @Override
    void request(ClerkLock lock, Mode mode) {
      sendRequest(lock, mode, new SharedBusy(mode));
    }

    @Override
    void onIdle(ClerkLock lock) {
      lock.become(new SharedIdle(requested));
    }
  }

  /** The workstation may have dirty blocks, and no operation uses them at the moment. */
  static final class ExclusiveIdle extends LockState {
    static final ExclusiveIdle INSTANCE = new ExclusiveIdle();

    private ExclusiveIdle() {
      super(State.EXCLUSIVE_IDLE, Mode.EXCLUSIVE, Mode.NONE);
    }

    @Override
    void onBusy(ClerkLock lock) {
      lock.become(ExclusiveBusy.INSTANCE);
    }
  }

  /** Operations read and write under the lock. */
  static final class ExclusiveBusy extends LockState {
    static final ExclusiveBusy INSTANCE = new ExclusiveBusy();

    private ExclusiveBusy() {
      super(State.EXCLUSIVE_BUSY, Mode.EXCLUSIVE, Mode.NONE);
    }

    @Override
    void onIdle(ClerkLock lock) {
      lock.become(ExclusiveIdle.INSTANCE);
    }
  }

  /** The clerk owes a release. It waits for the lock's users, the kernel and the write-back. */
  static final class Revoking extends LockState {
    /**
     * The first write-back takes as long as hundreds of cached operations, so they go on beside it.
     * Else two busy workstations would pass the lock on after each one.
     */
    private enum Phase {
      BEFORE_WRITE_BACK,
      /** The kernel writes its pages, and may need any other operation for that. */
      UNMAPPING,
      FIRST_WRITE_BACK,
      AFTER_WRITE_BACK
    }

    private final Mode keep;
    private final Phase phase;

    private Revoking(Mode held, Mode requested, Mode keep, Phase phase) {
      super(State.REVOKING, held, requested);
      this.keep = keep;
      this.phase = phase;
    }

    /** At other times new operations wait, or the other workstation might wait for ever. */
    @Override
    boolean admits(Mode mode) {
      return letsOperationsIn() && held.covers(mode);
    }

    private boolean letsOperationsIn() {
      return phase == Phase.UNMAPPING || phase == Phase.FIRST_WRITE_BACK;
    }

    @Override
    void request(ClerkLock lock, Mode mode) {
      sendRequest(lock, mode, new Revoking(held, mode, keep, phase));
    }

    /** The stricter of two revokes counts. */
    @Override
    void onRevoke(ClerkLock lock, Mode less) {
      if (keep.covers(less)) {
        lock.become(new Revoking(held, requested, less, phase));
      }
    }

    @Override
    void onWrittenBack(ClerkLock lock) {
      lock.become(new Revoking(held, requested, keep, Phase.AFTER_WRITE_BACK));
      lock.proceed();
    }

    @Override
    void onUnmapped(ClerkLock lock) {
      if (phase == Phase.UNMAPPING) {
        lock.become(new Revoking(held, requested, keep, Phase.AFTER_WRITE_BACK));
        lock.proceed();
      }
    }

    @Override
    void proceed(ClerkLock lock) {
      if (!letsOperationsIn() && !lock.isInUse()) {
        answerRevoke(lock);
      }
    }

    /** Petal has all changes before the release goes out, and no cache outlives its lock (§5). */
    private void answerRevoke(ClerkLock lock) {
      if (lock.isMapped()) {
        lock.become(new Revoking(held, requested, keep, Phase.UNMAPPING));
        lock.unmap(); // its end leads here again
        lock.serveWaiters();
        return;
      }
      if (lock.isDirty()) {
        lock.writeBack(); // its end leads here again
        if (phase == Phase.BEFORE_WRITE_BACK) {
          lock.become(new Revoking(held, requested, keep, Phase.FIRST_WRITE_BACK));
          lock.serveWaiters();
        }
        return;
      }
      List<Put> blocks = held == Mode.EXCLUSIVE ? lock.blocksToHandOver() : List.of();
      if (keep == Mode.SHARED) {
        release(lock, Mode.SHARED, blocks);
      } else {
        lock.invalidate();
        release(lock, lock.isOpen() ? Mode.OPEN : Mode.NONE, blocks);
      }
      lock.serveWaiters();
    }
  }

  /** A clerk has one request under way for a lock, and only for more than it holds. */
  final void sendRequest(ClerkLock lock, Mode mode, LockState next) {
    if (requested == Mode.NONE && !held.covers(mode)) {
      lock.become(next);
      lock.send(new Request(lock.name, mode));
    }
  }

  /** Lowers the lock to this mode. A request that is under way stays so. */
  final void release(ClerkLock lock, Mode to, List<Put> blocks) {
    lock.send(new Release(lock.name, held, to, blocks));
    if (to == Mode.SHARED) {
      lock.become(new SharedIdle(requested));
    } else {
      lock.become(requested == Mode.NONE ? new None(to) : new Requested(to, requested));
    }
  }
}
