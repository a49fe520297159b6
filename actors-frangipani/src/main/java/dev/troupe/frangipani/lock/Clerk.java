package dev.troupe.frangipani.lock;

import dev.troupe.frangipani.lock.LockMessage.Grant;
import dev.troupe.frangipani.lock.LockMessage.Holding;
import dev.troupe.frangipani.lock.LockMessage.Reported;
import dev.troupe.frangipani.lock.LockMessage.Request;
import dev.troupe.frangipani.lock.LockMessage.Revoke;
import dev.troupe.frangipani.lock.LockMessage.Step;
import dev.troupe.frangipani.petal.Put;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;

/**
 * The locks of one workstation (§5, §6). It keeps a lock until the server revokes it, or it has too
 * many. It gives one up only when no operation uses it and Petal has all that it covers. {@link
 * LockState} has the transitions of each lock.
 */
@InternalApi
public final class Clerk {
  /** What the locks cover. */
  public interface Owner {
    boolean isDirty(long lock);

    /** Begins to write what the lock covers, and calls {@link Clerk#onClean} afterwards. */
    void writeBack(long lock);

    /** Of a clean lock, for its next holder. */
    default List<Put> blocksToHandOver(long lock) {
      return List.of();
    }

    /** Whether programs can change what the lock covers without an operation. */
    default boolean isMapped(long lock) {
      return false;
    }

    /** Begins to end that, and calls {@link Clerk#onUnmapped} afterwards. */
    default void unmap(long lock) {}

    void invalidate(long lock);

    boolean isOpen(long lock);
  }

  /** The states of a lock at a clerk. */
  public enum State {
    NONE,
    REQUESTED,
    SHARED_IDLE,
    SHARED_BUSY,
    EXCLUSIVE_IDLE,
    EXCLUSIVE_BUSY,
    REVOKING
  }

  final Owner owner;
  final Consumer<Step> toServer;
  private final int maxLocks;

  /** The least recently used first. */
  private final Map<Long, ClerkLock> locks = new LinkedHashMap<>(64, 0.75f, true);

  private final Set<ClerkLock> awaitingWriteBack = new LinkedHashSet<>();

  public Clerk(Owner owner, Consumer<Step> toServer, int maxLocks) {
    this.owner = owner;
    this.toServer = toServer;
    this.maxLocks = maxLocks;
  }

  public State state(long name) {
    ClerkLock lock = locks.get(name);
    return lock == null ? State.NONE : lock.state().kind;
  }

  /**
   * Whether an operation may use the lock now; {@code acquired} if it is among its users already.
   */
  public boolean permits(long name, Mode mode, boolean acquired) {
    ClerkLock lock = locks.get(name);
    return lock != null && (acquired ? lock.state().held.covers(mode) : lock.state().admits(mode));
  }

  /** Of an exclusive lock: no other workstation has the file open. */
  public boolean isAlone(long name) {
    return locks.get(name).isAlone();
  }

  /**
   * Makes the lock busy until {@link #release}.
   *
   * @return false if that takes time: {@code granted} runs then, and must not call the clerk
   */
  public boolean acquire(long name, Mode mode, Runnable granted) {
    return lock(name).acquire(mode, granted);
  }

  /** Ends a wait of {@link #acquire}. */
  public void cancel(long name, Runnable granted) {
    locks.get(name).cancel(granted);
  }

  /** The lock stays here, idle, unless it is revoked. */
  public void release(long name) {
    locks.get(name).removeUser();
  }

  /** Asks for a lock that will be needed soon. */
  public void prefetch(long name, Mode mode) {
    ClerkLock lock = lock(name);
    lock.state().request(lock, mode);
  }

  /** As if the server had revoked it. */
  public void giveUp(long name) {
    ClerkLock lock = locks.get(name);
    if (lock != null) {
      lock.state().giveUp(lock);
    }
  }

  /** The file is no longer open here. */
  public void onClosed(long name) {
    ClerkLock lock = locks.get(name);
    if (lock != null) {
      lock.state().onClosed(lock);
    }
  }

  /** The kernel has written and dropped the pages of the file. */
  public void onUnmapped(long name) {
    ClerkLock lock = locks.get(name);
    if (lock != null) {
      lock.state().onUnmapped(lock);
    }
  }

  /** A write-back has ended. */
  public void onClean() {
    List<ClerkLock> waiting = List.copyOf(awaitingWriteBack);
    awaitingWriteBack.clear();
    waiting.forEach(lock -> lock.state().onWrittenBack(lock));
  }

  public void onStep(Step step) {
    if (step instanceof Grant grant) {
      locks.get(grant.lock()).onGrant(grant);
    } else if (step instanceof Revoke revoke) {
      ClerkLock lock = locks.get(revoke.lock());
      if (lock != null) {
        lock.state().onRevoke(lock, revoke.keep());
      }
    }
  }

  /** Tells a new server all that the old one knew. */
  public void report() {
    locks.values().stream()
        .filter(lock -> lock.state().held != Mode.NONE)
        .forEach(lock -> toServer.accept(new Holding(lock.name, lock.state().held)));
    toServer.accept(new Reported());
    locks.values().stream()
        .filter(lock -> lock.state().requested != Mode.NONE)
        .forEach(lock -> toServer.accept(new Request(lock.name, lock.state().requested)));
  }

  /** Gives up the locks that were unused longest, if there are too many. */
  public void trim() {
    if (locks.size() > maxLocks) {
      locks.values().stream()
          .filter(lock -> lock.state().held.covers(Mode.SHARED))
          .limit(locks.size() - maxLocks + maxLocks / 8)
          .toList()
          .forEach(lock -> giveUp(lock.name));
    }
  }

  public int size() {
    return locks.size();
  }

  private ClerkLock lock(long name) {
    return locks.computeIfAbsent(name, unknown -> new ClerkLock(name, this));
  }

  void forget(ClerkLock lock) {
    locks.remove(lock.name, lock);
  }

  void writeBack(ClerkLock lock) {
    awaitingWriteBack.add(lock);
    owner.writeBack(lock.name);
  }
}
