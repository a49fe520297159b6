package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.petal.Put;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One lock of a clerk, with the operations that use it or wait for it. Its {@link LockState}
 * decides what happens. Only the workstation's actor touches it.
 */
final class ClerkLock {
  private record Waiter(Mode mode, Runnable granted) {}

  private static final Logger LOG = LoggerFactory.getLogger(ClerkLock.class);

  final long name;
  private final Clerk clerk;
  private final List<Waiter> waiters = new ArrayList<>(0);
  private LockState state = new LockState.None(Mode.NONE);
  private int users;
  private boolean alone;

  ClerkLock(long name, Clerk clerk) {
    this.name = name;
    this.clerk = clerk;
  }

  LockState state() {
    return state;
  }

  void become(LockState next) {
    if (next.kind != state.kind && LOG.isTraceEnabled()) {
      LOG.trace(
          "lock {} goes from {} to {}",
          Long.toHexString(name),
          state.getClass().getSimpleName(),
          next.getClass().getSimpleName());
    }
    state = next;
  }

  /** Goes on after a change. The clerk forgets a lock that it neither holds nor waits for. */
  void proceed() {
    state.proceed(this);
    if (state.held == Mode.NONE && state.requested == Mode.NONE) {
      clerk.forget(this);
    }
  }

  void onGrant(Grant grant) {
    alone = grant.alone();
    state.onGrant(this, grant.mode());
  }

  boolean isAlone() {
    return alone;
  }

  boolean acquire(Mode mode, Runnable granted) {
    if (state.admits(mode)) {
      addUser();
      return true;
    }
    waiters.add(new Waiter(mode, granted));
    proceed();
    return false;
  }

  void cancel(Runnable granted) {
    waiters.removeIf(waiter -> waiter.granted().equals(granted));
  }

  private void addUser() {
    if (++users == 1) {
      state.onBusy(this);
    }
  }

  void removeUser() {
    if (--users == 0) {
      state.onIdle(this);
    }
    proceed();
  }

  boolean isInUse() {
    return users > 0;
  }

  /** Lets in the operations that the state admits, and requests what the others need. */
  void serveWaiters() {
    Mode missing = Mode.NONE;
    for (Iterator<Waiter> waiting = waiters.iterator(); waiting.hasNext(); ) {
      Waiter waiter = waiting.next();
      if (state.admits(waiter.mode())) {
        waiting.remove();
        addUser();
        waiter.granted().run();
      } else {
        missing = missing.max(waiter.mode());
      }
    }
    if (missing != Mode.NONE) {
      state.request(this, missing);
    }
  }

  void send(Step step) {
    clerk.toServer.accept(step);
  }

  boolean isDirty() {
    return clerk.owner.isDirty(name);
  }

  /** Begins a write-back; {@link LockState#onWrittenBack} follows when it has ended. */
  void writeBack() {
    clerk.writeBack(this);
  }

  boolean isMapped() {
    return clerk.owner.isMapped(name);
  }

  /** Begins to recall the kernel's pages; {@link LockState#onUnmapped} follows. */
  void unmap() {
    clerk.owner.unmap(name);
  }

  List<Put> blocksToHandOver() {
    return clerk.owner.blocksToHandOver(name);
  }

  void invalidate() {
    clerk.owner.invalidate(name);
  }

  boolean isOpen() {
    return clerk.owner.isOpen(name);
  }
}
