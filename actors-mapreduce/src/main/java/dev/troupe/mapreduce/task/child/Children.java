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
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The child JVMs of a node. One that has loaded a user's classes serves only that job, or the
 * stages of that pipeline, which then counts as one job here. When the job ends the JVM unloads it,
 * and is warm again: it serves any job of the same user, and keeps Troupe's compiled code. One that
 * cannot unload its job ends, and new ones start until there are as many as have run tasks at the
 * same time.
 */
final class Children implements JobProcesses {

  private static final Logger LOG = LoggerFactory.getLogger(Children.class);

  /** For a JVM to unload its job. A thread of the job may keep it from ever answering. */
  private static final Duration TO_UNLOAD = Duration.ofSeconds(10);

  /** A task waits so long for a JVM that unloads its job: a new one would cost it more. */
  private static final Duration FOR_UNLOADING = Duration.ofSeconds(1);

  /** A chain's next job may overtake the news that its last one has ended. */
  private static final Duration FOR_END_OF_JOB = Duration.ofMillis(100);

  /** Enough for two users, or two sizes of heap, in turn. */
  private static final long WARM_FOR_EACH_SLOT = 2;

  /** Jobs that take turns in a slot keep their JVMs, but memory must not grow with their number. */
  private static final int IDLE_FOR_EACH_SLOT = 4;

  /** A JVM without a task; without a job if it is a warm one. */
  private record Idle(Optional<String> job, ChildProcess child, long until) {}

  private final Path folder;
  private final ChildCommand command;
  private final ChildSettings settings;
  private final Duration keepWarm;
  private final Executor threads;
  private final Optional<Sandboxes> sandboxes;
  private final Containers containers;

  /** The one that has worked last is at the end. */
  private final List<Idle> idle = new ArrayList<>();

  private final List<Idle> unloading = new ArrayList<>();

  /** The job of each JVM that runs a task, or has loaded a job's classes. */
  private final Map<ChildProcess, String> jobs = new ConcurrentHashMap<>();

  /** The jobs whose end changes nothing, because their JVMs belong to a pipeline. */
  private final Set<String> stages = ConcurrentHashMap.newKeySet();

  private int busy;
  private int mostBusy;
  private ChildDemand lastDemand;
  private boolean closed;

  Children(
      Path folder,
      ChildCommand command,
      ChildSettings settings,
      Duration keepWarm,
      Executor threads,
      Optional<Sandboxes> sandboxes,
      Containers containers) {
    this.sandboxes = sandboxes;
    this.containers = containers;
    this.folder = folder;
    this.command = command;
    this.settings = settings;
    this.threads = threads;
    this.keepWarm = keepWarm;
  }

  /** The job that a JVM belongs to after a task of this one; none if it stays warm. */
  Optional<String> owner(String job, boolean builtIn) {
    return builtIn && !keepWarm.isZero() ? Optional.empty() : Optional.of(job);
  }

  /** One of this {@link #owner}, else a warm one, else a new one. */
  ChildProcess take(Optional<String> owner, ChildDemand demand) throws IOException {
    synchronized (this) {
      count(1);
      lastDemand = demand;
      Optional<Idle> found = awaitIdle(owner, demand);
      if (found.isPresent()) {
        idle.remove(found.get());
        return found.get().child.claim(demand);
      }
    }
    return start(demand);
  }

  /** One that has run nothing. */
  ChildProcess takeNew(ChildDemand demand) throws IOException {
    count(1);
    return start(demand);
  }

  private ChildProcess start(ChildDemand demand) throws IOException {
    try {
      return ChildProcess.start(command, demand, false, folder, sandboxes, containers)
          .claim(demand);
    } catch (IOException e) {
      count(-1);
      throw e;
    }
  }

  private synchronized Optional<Idle> awaitIdle(Optional<String> owner, ChildDemand demand) {
    long began = System.nanoTime();
    while (true) {
      Optional<Idle> found = find(owner, demand).or(() -> find(Optional.empty(), demand));
      long left = began + timeout(demand).toNanos() - System.nanoTime();
      if (found.isPresent() || left <= 0) {
        return found;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.empty();
      }
    }
  }

  private Duration timeout(ChildDemand demand) {
    Predicate<Idle> suits = one -> one.child.suits(demand);
    if (unloading.stream().anyMatch(suits)) {
      return FOR_UNLOADING;
    }
    return !keepWarm.isZero() && idle.stream().anyMatch(suits) ? FOR_END_OF_JOB : Duration.ZERO;
  }

  private synchronized void count(int change) {
    busy += change;
    mostBusy = Math.max(mostBusy, busy);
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
    if (keep) {
      keep(owner, child);
    } else {
      close(child);
    }
    count(-1);
  }

  /** Ends the warm ones that have waited longest, or else this one, if there are too many. */
  private void keep(Optional<String> owner, ChildProcess child) {
    List<Idle> surplus = new ArrayList<>();
    synchronized (this) {
      if (owner.isEmpty()) {
        release(child);
      }
      Duration wait = owner.isEmpty() ? keepWarm : settings.keepIdle();
      Idle kept = new Idle(owner, child, System.nanoTime() + wait.toNanos());
      idle.add(kept);
      while (idle.contains(kept) && (closed || isCrowded())) {
        surplus.add(idle.stream().filter(Children::isWarm).findFirst().orElse(kept));
        idle.removeAll(surplus);
      }
      notifyAll();
    }
    surplus.forEach(one -> close(one.child));
  }

  private boolean isCrowded() {
    return idle.size() > IDLE_FOR_EACH_SLOT * mostBusy
        || idle.stream().filter(Children::isWarm).count() > WARM_FOR_EACH_SLOT * mostBusy;
  }

  void assign(ChildProcess child, String job, Optional<String> pipeline) {
    jobs.put(child, job);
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
    unload(one -> one.job.equals(Optional.of(job)));
    try {
      forgetFiles(job);
    } catch (IOException e) {
      LOG.warn("Files of job {} are left behind: {}", job, e.toString());
    }
    startWarmOnes();
  }

  /** Does not wait for them. */
  private void unload(Predicate<Idle> which) {
    if (keepWarm.isZero()) {
      end(which);
      return;
    }
    synchronized (this) {
      for (Idle one : idle.stream().filter(which).toList()) {
        Idle begun = new Idle(one.job, one.child, System.nanoTime() + TO_UNLOAD.toNanos());
        try {
          threads.execute(() -> awaitUnload(begun));
        } catch (RejectedExecutionException closing) {
          return;
        }
        idle.remove(one);
        unloading.add(begun);
      }
      notifyAll();
    }
  }

  private void awaitUnload(Idle one) {
    Optional<String> left;
    try {
      left = one.child.unload(ChildOrder.toUnload(settings.engine()));
    } catch (IOException e) {
      left = Optional.of("a JVM that does not answer");
    }
    if (left.isEmpty()) {
      keep(Optional.empty(), one.child);
    } else {
      LOG.info("A task JVM is not used again: {} has left {}", one.job.orElseThrow(), left.get());
      close(one.child);
    }
    synchronized (this) {
      unloading.remove(one);
      notifyAll();
      startWarmOnes();
    }
  }

  private void startWarmOnes() {
    try {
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
    // Those that serve a job count too, as they will be warm when it ends.
    long present = busy + waiting().filter(one -> one.child.suits(lastDemand)).count();
    if (closed || keepWarm.isZero() || present >= mostBusy || isFull()) {
      return false;
    }
    ChildProcess child =
        ChildProcess.start(command, lastDemand, true, folder, sandboxes, containers);
    // At the front, so that one with compiled code is taken first.
    idle.add(0, new Idle(Optional.empty(), child, System.nanoTime() + keepWarm.toNanos()));
    return true;
  }

  private Stream<Idle> waiting() {
    return Stream.concat(unloading.stream(), idle.stream());
  }

  private boolean isFull() {
    return idle.stream().filter(Children::isWarm).count() >= WARM_FOR_EACH_SLOT * mostBusy;
  }

  synchronized boolean isEmpty() {
    return busy == 0 && idle.isEmpty() && unloading.isEmpty();
  }

  /** Ends those that have waited long enough, and cleans up after those that have died. */
  void endExpired(long now) {
    Predicate<Idle> expired = one -> one.until - now < 0;
    synchronized (this) {
      if (idle.stream().filter(Children::isWarm).anyMatch(expired)) {
        long left = busy + waiting().filter(expired.negate()).count();
        mostBusy = (int) Math.min(mostBusy, left); // so many were not needed
      }
      unloading.stream().filter(expired).forEach(one -> one.child.kill());
    }
    end(expired.and(Children::isWarm).or(one -> !one.child.isAlive()));
    unload(expired.and(one -> !isWarm(one)));
  }

  void close() {
    List<Idle> unfinished;
    synchronized (this) {
      closed = true;
      unfinished = List.copyOf(unloading);
    }
    unfinished.forEach(one -> one.child.end());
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
