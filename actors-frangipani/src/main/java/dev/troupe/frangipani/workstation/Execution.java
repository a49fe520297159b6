package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.lock.Mode;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs an operation in the two phases of §5: an attempt shows which locks it needs; they are
 * acquired in the order of their numbers, and it is tried again. It never waits for a lock while it
 * has a higher one, so there is no deadlock. With all locks and blocks at hand the first attempt is
 * all.
 */
final class Execution<T> {
  private final Mount mount;
  private final Call<T> call;
  private final Operation<T> operation;
  private final SortedMap<Long, Mode> needed = new TreeMap<>();
  private final NavigableSet<Long> acquired = new TreeSet<>();
  private final Runnable onGranted = this::onGranted;
  private Long awaited;

  Execution(Mount mount, Call<T> call, Operation<T> operation) {
    this.mount = mount;
    this.call = call;
    this.operation = operation;
    call.onTimeout(this::abandon);
  }

  void attempt() {
    if (call.isOver() || !acquireAll()) {
      return;
    } else if (!operation.mayRun(mount)) {
      mount.when(() -> call.isOver() || operation.mayRun(mount), this::attempt);
      return;
    }
    Transaction tx = new Transaction(mount, call.subject(), acquired);
    try {
      T result = operation.run(tx);
      tx.commit();
      releaseFrom(0);
      call.succeed(result);
    } catch (Transaction.Miss miss) {
      tx.needs().forEach(need -> needed.merge(need.lock(), need.mode(), Mode::max));
      if (acquireAll()) {
        miss.await.accept(() -> mount.later(this::attempt));
      }
    } catch (FrangipaniException refusal) {
      releaseFrom(0);
      call.fail(refusal);
    }
  }

  private boolean acquireAll() {
    for (Map.Entry<Long, Mode> need : needed.entrySet()) {
      long lock = need.getKey();
      if (!mount.clerk.permits(lock, need.getValue(), acquired.contains(lock))) {
        releaseFrom(lock);
      }
      if (!acquired.contains(lock)) {
        awaited = lock;
        if (!mount.clerk.acquire(lock, need.getValue(), onGranted)) {
          return false;
        }
        acquired.add(lock);
        awaited = null;
      }
    }
    return true;
  }

  private void onGranted() {
    if (needed.get(awaited) == Mode.EXCLUSIVE) {
      mount.onUsed(awaited, false); // until a commit says otherwise
    }
    acquired.add(awaited);
    awaited = null;
    mount.later(this::attempt);
  }

  private void releaseFrom(long lock) {
    while (!acquired.isEmpty() && acquired.last() >= lock) {
      mount.clerk.release(acquired.pollLast());
    }
  }

  private String abandon() {
    if (awaited != null) {
      mount.clerk.cancel(awaited, onGranted);
    }
    releaseFrom(0);
    return awaited == null
        ? Call.NO_PETAL
        : "another workstation has the lock, or waits to be recovered";
  }
}
