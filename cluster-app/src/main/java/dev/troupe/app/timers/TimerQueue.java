package dev.troupe.app.timers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.Cancellable;
import scala.concurrent.ExecutionContext;
import scala.util.control.NonFatal;

/**
 * Hands tasks to their executors when they are due. The JDK's scheduled executor takes a lock, and
 * wakes its thread for each new first timer; most timers here are limits that are cancelled at
 * once.
 */
final class TimerQueue {

  private record Key(long due, long number) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }
  }

  private record Job(Runnable task, ExecutionContext executor) {}

  /** Whoever removes a job decides whether it runs. */
  private final ConcurrentNavigableMap<Key, Job> jobs = new ConcurrentSkipListMap<>();

  private final AtomicLong numbers = new AtomicLong();
  private final long start = System.nanoTime();
  private final Thread thread;
  private volatile long wakesAt = Long.MAX_VALUE;
  private volatile boolean closed;

  TimerQueue(ThreadFactory threads) {
    thread = threads.newThread(this::run);
    thread.start();
  }

  long now() {
    return System.nanoTime() - start;
  }

  /** Pekko relies on the {@link IllegalStateException} once the queue is closed. */
  Cancellable add(long due, Runnable task, ExecutionContext executor) {
    Key key = new Key(due, numbers.incrementAndGet());
    jobs.put(key, new Job(task, executor));
    if (closed && jobs.remove(key) != null) {
      throw new IllegalStateException("cannot enqueue after timer shutdown");
    }
    if (due <= now()) {
      fire(key);
    } else if (due < wakesAt) {
      LockSupport.unpark(thread);
    }
    return new Timer(key);
  }

  private void run() {
    while (!closed) {
      wakesAt = Long.MAX_VALUE; // first, so that a job is either seen below or wakes the thread
      var first = jobs.firstEntry();
      long due = first == null ? Long.MAX_VALUE : first.getKey().due();
      wakesAt = due;
      if (due <= now()) {
        fire(first.getKey());
      } else {
        Thread.interrupted(); // a task may leave the flag set, and then no park would wait
        LockSupport.parkNanos(due - now());
      }
    }
  }

  private void fire(Key key) {
    Job job = jobs.remove(key);
    if (job != null) {
      try {
        job.executor().execute(job.task());
      } catch (Throwable e) {
        if (!NonFatal.apply(e) && e instanceof Error fatal) {
          throw fatal; // Pekko's handler of the thread ends the node
        }
        job.executor().reportFailure(e);
      }
    }
  }

  boolean isClosed() {
    return closed;
  }

  /** Ends the thread, and returns the tasks that still waited. */
  List<Runnable> close() {
    closed = true;
    LockSupport.unpark(thread);
    List<Runnable> left = new ArrayList<>();
    for (var job = jobs.pollFirstEntry(); job != null; job = jobs.pollFirstEntry()) {
      left.add(job.getValue().task());
    }
    return left;
  }

  private final class Timer implements Cancellable {
    private final Key key;
    private volatile boolean cancelled;

    Timer(Key key) {
      this.key = key;
    }

    @Override
    public boolean cancel() {
      if (jobs.remove(key) == null) {
        return false;
      }
      cancelled = true;
      return true;
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }
  }
}
