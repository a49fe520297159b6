package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.scratch.JobProcesses;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.sandbox.Sandbox;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The child JVMs of a node. One that has loaded a user's classes serves only that job, or the
 * stages of that pipeline, which then counts as one job here. A warm one has not, and serves any
 * job: it is new, or has run only Troupe's built-in jobs and keeps their compiled code. When a job
 * ends, new ones start until there are as many warm ones as have run tasks at the same time.
 */
final class Children implements JobProcesses {

  private static final Logger LOG = LoggerFactory.getLogger(Children.class);

  /** Leaves the processors to the command that reports a job's end. */
  private static final Duration IDLE = Duration.ofSeconds(1);

  /** A job without a task here for so long runs elsewhere, or its end was never told. */
  static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /** Jobs that take turns in a slot keep their JVMs, but memory must not grow with their number. */
  private static final int IDLE_FOR_EACH_SLOT = 4;

  /** A JVM without a task; without a job if it is a warm one. */
  private record Idle(Optional<String> job, ChildProcess child, long until) {}

  private final Path folder;
  private final ChildCommand command;
  private final Duration keepIdle;
  private final Duration keepWarm;
  private final Optional<Sandboxes> sandboxes;
  private final Containers containers;
  private final List<Idle> idle = new ArrayList<>();

  /** The job of each JVM that runs a task, or has loaded a job's classes. */
  private final Map<ChildProcess, String> jobs = new ConcurrentHashMap<>();

  /** The jobs that have lately run a task here, and have not ended. */
  private final Set<String> underWay = ConcurrentHashMap.newKeySet();

  /** The jobs whose end changes nothing, because their JVMs belong to a pipeline. */
  private final Set<String> stages = ConcurrentHashMap.newKeySet();

  private int busy;
  private int busyAndWarm;
  private int mostBusy;
  private long lastBusy;
  private ChildDemand lastDemand;
  private boolean closed;

  Children(
      Path folder,
      ChildCommand command,
      Duration keepIdle,
      Duration keepWarm,
      Optional<Sandboxes> sandboxes,
      Containers containers) {
    this.sandboxes = sandboxes;
    this.containers = containers;
    this.folder = folder;
    this.command = command;
    this.keepIdle = keepIdle;
    this.keepWarm = keepWarm;
  }

  /** The job that a JVM belongs to after a task of this one; none if it stays warm. */
  Optional<String> owner(String job, boolean builtIn) {
    return builtIn && !keepWarm.isZero() ? Optional.empty() : Optional.of(job);
  }

  /** One of this {@link #owner}, else a warm one, else a new one. */
  ChildProcess take(Optional<String> owner, ChildDemand demand) throws IOException {
    synchronized (this) {
      count(owner, 1);
      lastDemand = demand;
      Optional<Idle> found = find(owner, demand).or(() -> find(Optional.empty(), demand));
      if (found.isPresent()) {
        idle.remove(found.get());
        return found.get().child.claim(demand);
      }
    }
    try {
      return ChildProcess.start(command, demand, false, folder, sandboxes, containers)
          .claim(demand);
    } catch (IOException e) {
      count(owner, -1);
      throw e;
    }
  }

  private synchronized void count(Optional<String> owner, int change) {
    busy += change;
    busyAndWarm += owner.isEmpty() ? change : 0;
    mostBusy = Math.max(mostBusy, busy);
    lastBusy = System.nanoTime();
  }

  /** The one that has worked last, so that the others can expire. */
  private Optional<Idle> find(Optional<String> owner, ChildDemand demand) {
    return idle.stream()
        .filter(one -> one.job.equals(owner) && one.child.suits(demand))
        .filter(one -> one.child.isAlive())
        .reduce((first, last) -> last);
  }

  private static boolean isWarm(Idle one) {
    return one.job.isEmpty();
  }

  /** Its task has ended. It is kept for another one, or ended. */
  void giveBack(Optional<String> owner, ChildProcess child, boolean keep) {
    synchronized (this) {
      count(owner, -1);
      if (keep && !closed && idle.size() < IDLE_FOR_EACH_SLOT * mostBusy) {
        if (owner.isEmpty()) {
          release(child);
        }
        Duration wait = owner.isEmpty() ? keepWarm : keepIdle;
        idle.add(new Idle(owner, child, System.nanoTime() + wait.toNanos()));
        return;
      }
    }
    close(child);
  }

  void assign(ChildProcess child, String job, Optional<String> pipeline) {
    jobs.put(child, job);
    underWay.add(pipeline.orElse(job));
    if (pipeline.isPresent()) {
      stages.add(job);
    }
  }

  private void release(ChildProcess child) {
    synchronized (jobs) {
      jobs.remove(child);
      child.suspend(false);
    }
  }

  @Override
  public boolean exist() {
    return !jobs.isEmpty();
  }

  @Override
  public void suspend(boolean suspended) {
    synchronized (jobs) { // the other lock is held while a JVM starts
      jobs.keySet().forEach(child -> child.suspend(suspended));
    }
  }

  @Override
  public void kill(String job) {
    forEachOf(job, ChildProcess::kill);
  }

  @Override
  public void fail(String job, String cause) {
    forEachOf(job, child -> child.container().fail(Fault.of(Fault.Kind.BAD_JOB, cause)));
  }

  private void forEachOf(String job, Consumer<ChildProcess> action) {
    synchronized (jobs) {
      jobs.keySet().stream().filter(child -> job.equals(jobs.get(child))).forEach(action);
    }
  }

  @Override
  public Map<String, Long> temporaryBytes() {
    Map<String, Long> bytes = new HashMap<>();
    jobs.forEach((child, job) -> bytes.merge(job, child.temporaryBytes(), Long::sum));
    return bytes;
  }

  void endJob(String job) {
    if (stages.remove(job)) {
      return;
    }
    underWay.remove(job);
    end(one -> isWarm(one) ? !one.child.suits(lastDemand) : one.job.get().equals(job));
    try {
      forgetFiles(job);
      while (startWarmOne()) {}
    } catch (IOException e) {
      LOG.warn("No JVM can be started for the next job: {}", e.toString());
    }
  }

  private synchronized void forgetFiles(String job) throws IOException {
    for (Sandbox sandbox : idle.stream().flatMap(one -> one.child.sandbox().stream()).toList()) {
      sandbox.forget(job);
    }
  }

  private synchronized boolean startWarmOne() throws IOException {
    long warm = busyAndWarm + idle.stream().filter(Children::isWarm).count();
    if (closed || keepWarm.isZero() || warm >= mostBusy) {
      return false;
    }
    ChildProcess child =
        ChildProcess.start(command, lastDemand, true, folder, sandboxes, containers);
    return idle.add(new Idle(Optional.empty(), child, System.nanoTime() + keepWarm.toNanos()));
  }

  /** Has the warm ones train, unless that would take processors from a job. */
  synchronized void trainIfIdle(ChildOrder order, long now) {
    if (busy == 0 && now - lastBusy > LONGEST_PAUSE.toNanos()) {
      underWay.clear();
    }
    if (busy == 0 && underWay.isEmpty() && now - lastBusy > IDLE.toNanos()) {
      idle.stream().filter(Children::isWarm).forEach(one -> one.child.trainOnce(order));
    }
  }

  synchronized boolean isEmpty() {
    return busy == 0 && idle.isEmpty();
  }

  /** Ends those that have waited long enough, and cleans up after those that have died. */
  void endExpired(long now) {
    Predicate<Idle> expired = one -> one.until - now < 0;
    synchronized (this) {
      if (idle.stream().filter(Children::isWarm).anyMatch(expired)) {
        mostBusy = busy; // so many were not needed
      }
    }
    end(expired.or(one -> !one.child.isAlive()));
  }

  void close() {
    synchronized (this) {
      closed = true;
    }
    endIdle();
  }

  void endIdle() {
    end(one -> true);
  }

  private void end(Predicate<Idle> which) {
    List<Idle> ended;
    synchronized (this) {
      ended = idle.stream().filter(which).toList();
      idle.removeAll(ended);
    }
    ended.forEach(one -> close(one.child));
  }

  private void close(ChildProcess child) {
    try {
      child.close();
    } catch (IOException e) {
      LOG.warn("Files of a child JVM are left behind: {}", e.toString());
    } finally {
      jobs.remove(child);
    }
  }
}
