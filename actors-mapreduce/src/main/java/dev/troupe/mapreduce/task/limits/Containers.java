package dev.troupe.mapreduce.task.limits;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.limits.LimitRules.Seen;
import dev.troupe.mapreduce.task.limits.ProcessTable.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's containers, and the watch over them. The watch has its own thread while there are any,
 * since a busy dispatcher would come too late. Safe for all threads.
 */
public final class Containers {
  private static final Logger LOG = LoggerFactory.getLogger(Containers.class);
  private static final Duration WHILE_IDLE = Duration.ofSeconds(1);

  /** Without /proc, each measurement starts ps. */
  private static final Duration WHILE_BUSY = Machine.HAS_PROC ? Duration.ofMillis(100) : WHILE_IDLE;

  /** The machine gets a killed task's memory back a little later. */
  private static final Duration TO_FREE = Duration.ofMillis(500);

  private final Machine machine = new Machine();
  private final ProcessTable table = new ProcessTable(Machine.HAS_PROC);
  private final Map<String, Container> containers = new ConcurrentHashMap<>();
  private final Limits limits;
  private final int nice;
  private final Optional<Cgroup> cgroup;
  private final String whyNoCgroups;
  private final Object checking = new Object();
  private volatile Runnable endIdle = () -> {};
  private volatile Thread watch;
  private volatile boolean idle;
  private long leftAtKill;
  private long lastKill = System.nanoTime() - TO_FREE.toNanos();

  /** The folder is the worker's own, and tells its cgroup from those of others. */
  public Containers(LimitSettings settings, Path folder) {
    Optional<Cgroup> made = Optional.empty();
    String trouble = "";
    nice = settings.nice();
    limits =
        Limits.of(
            settings, machine.size(), Runtime.getRuntime().maxMemory(), machine.diesWithTasks());
    try {
      String id = Integer.toHexString(folder.toAbsolutePath().toString().hashCode());
      Cgroup tasks = Delegation.open(machine.cgroup(), machine.uid(), settings.cgroups(), id);
      tasks.limit(limits.hardOfAll());
      tasks.weigh(nice);
      made = Optional.of(tasks);
    } catch (IOException e) {
      trouble = e.getClass() == IOException.class ? e.getMessage() : e.toString();
      if (settings.cgroups() == LimitSettings.CgroupUse.ON) {
        LOG.warn("Tasks get no cgroups: {}", trouble);
      }
    }
    cgroup = made;
    whyNoCgroups = trouble;
  }

  public LimitStatus status() {
    String means = machine.hasRlimit() ? "rlimits and the node's watch" : "the node's watch";
    return new LimitStatus(
        cgroup.isPresent() ? "cgroups" : ProcessTable.isReadable() ? means : "nothing",
        whyNoCgroups,
        limits.ofOne().memory() >> 20,
        limits.ofAll().memory() >> 20,
        limits.ofOne().processes(),
        limits.ofAll().processes(),
        limits.heapMegabytes());
  }

  /** The heap that a job's JVMs get, which may be less than it asks for. */
  public int heapFor(int askedMegabytes) {
    return Math.min(askedMegabytes, limits.heapMegabytes());
  }

  /** The fault of a task that has used up a heap which {@link #heapFor} has cut. */
  public Fault heapCut(int askedMegabytes) {
    return LimitRules.heapCut(limits, askedMegabytes);
  }

  /** Names what ends the JVMs without a task, which give way before any attempt. */
  public void onShortage(Runnable endIdleJvms) {
    endIdle = endIdleJvms;
  }

  public Container create() throws IOException {
    String id = UUID.randomUUID().toString();
    Container container = new Container(this, id, cgroup.map(tasks -> tasks.child(id)));
    add(container);
    try {
      if (container.cgroup().isPresent()) {
        container.cgroup().get().create().limit(limits.hardOfOne());
      }
      return container;
    } catch (IOException e) {
      container.close();
      throw e;
    }
  }

  private synchronized void add(Container container) {
    containers.put(container.id(), container);
    if (watch == null) {
      watch = new Thread(this::run, "troupe-task-limits");
      watch.setDaemon(true);
      watch.start();
    }
  }

  void remove(Container container) {
    containers.remove(container.id());
    container.cgroup().ifPresent(Containers::remove);
  }

  private static void remove(Cgroup group) {
    long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
    while (!group.remove()) {
      if (System.nanoTime() - end > 0 || Thread.currentThread().isInterrupted()) {
        LOG.warn("The processes in {} do not end", group.pids());
        return;
      }
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  /** Removes the worker's cgroup, and waits until all processes in it have ended. */
  public void close() {
    cgroup.ifPresent(Containers::remove);
  }

  void wake() {
    if (idle) {
      LockSupport.unpark(watch);
    }
  }

  private synchronized boolean goesOn() {
    if (containers.isEmpty()) {
      watch = null;
    }
    return watch != null;
  }

  private void run() {
    while (goesOn()) {
      long began = System.nanoTime();
      check(true);
      idle = true;
      idle = containers.values().stream().allMatch(one -> one.owner().isEmpty());
      // Measuring thousands of processes must not become the node's main work.
      long pause = Math.max(WHILE_BUSY.toNanos(), 2 * (System.nanoTime() - began));
      if (limits.strict() && !idle) {
        watchMemoryFor(Math.min(pause, WHILE_IDLE.toNanos()));
      } else {
        LockSupport.parkNanos(idle ? WHILE_IDLE.toNanos() : Math.min(pause, WHILE_IDLE.toNanos()));
      }
    }
  }

  /** Returns as soon as memory is short. The less is left, the more often it looks. */
  private void watchMemoryFor(long nanos) {
    long end = System.nanoTime() + nanos;
    int processors = Runtime.getRuntime().availableProcessors();
    long available = machine.availableMemory(false);
    do {
      Duration safe = LimitRules.untilFull(limits, available, processors);
      LockSupport.parkNanos(Math.min(end - System.nanoTime(), safe.toNanos()));
      available = machine.availableMemory(false);
    } while (available >= limits.keptFree() && end - System.nanoTime() > 0);
  }

  /** Measures all containers, and ends those that the rules name. */
  void check(boolean mayEndIdle) {
    try {
      List<Container> condemned = new ArrayList<>();
      boolean shortage = judge(condemned, mayEndIdle);
      condemned.forEach(Container::kill); // outside the lock, as these two take others
      if (shortage) {
        endIdle.run();
      }
    } catch (RuntimeException e) {
      LOG.warn("The use of tasks could not be checked", e);
    }
  }

  /** Adds the containers whose attempts it fails, and says whether idle ones must end. */
  private boolean judge(List<Container> condemned, boolean mayEndIdle) {
    synchronized (checking) {
      Map<String, Container> now = new HashMap<>(containers);
      now.values().removeIf(one -> one.leader().isEmpty() || one.isCondemned());
      Map<String, List<Entry>> processes = cgroup.isPresent() ? Map.of() : scan();
      // Tasks in cgroups get no swap, so the kernel would swap the node out for them.
      long left = machine.availableMemory(cgroup.isEmpty());
      boolean urgent = limits.strict() && left < limits.keptFree();
      boolean mayReturn = System.nanoTime() - lastKill < TO_FREE.toNanos();
      long available = mayReturn && !(urgent && left < leftAtKill) ? Long.MAX_VALUE : left;
      List<Seen> seen = measure(now, processes, false);
      if (cgroup.isEmpty() && !urgent && !LimitRules.judge(limits, seen, available).isEmpty()) {
        seen = measure(now, processes, true);
      }
      Map<String, Fault> faults = LimitRules.judge(limits, seen, available);
      Amounts sum = LimitRules.sum(seen);
      boolean shortage = false;
      for (Seen one : seen) {
        Container container = now.get(one.id());
        container.lowerClaim(processes.getOrDefault(one.id(), List.of()));
        Fault fault = container.measured(one.use(), sum).orElse(faults.get(one.id()));
        if (fault != null && (mayEndIdle || one.owner().isPresent())) {
          lastKill = System.nanoTime();
          leftAtKill = left;
          shortage |= one.owner().isEmpty();
          if (container.condemn(one.owner(), fault)) {
            condemned.add(container);
            LOG.warn("A task of {} is ended: {}", one.owner().orElseThrow(), fault.text());
          }
        }
      }
      return shortage;
    }
  }

  private List<Seen> measure(
      Map<String, Container> now, Map<String, List<Entry>> processes, boolean exact) {
    List<Seen> seen = new ArrayList<>();
    now.forEach(
        (id, one) -> {
          List<Entry> own = processes.getOrDefault(id, List.of());
          Amounts use = one.cgroup().map(Cgroup::use).orElseGet(() -> table.use(own, exact));
          seen.add(new Seen(id, one.owner(), use));
        });
    return seen;
  }

  private Map<String, List<Entry>> scan() {
    Map<Long, String> leaders = new HashMap<>();
    containers.forEach((id, one) -> one.leader().ifPresent(first -> leaders.put(first.pid(), id)));
    return table.scan(leaders);
  }

  List<Long> livingIn(Container container) {
    if (!ProcessTable.isReadable()) {
      return container.leader().orElseThrow().descendants().map(ProcessHandle::pid).toList();
    }
    return scan().getOrDefault(container.id(), List.of()).stream()
        .filter(one -> one.state() != 'Z')
        .map(Entry::pid)
        .toList();
  }

  /** How many forks have met the limit of all tasks together, where the kernel counts that. */
  long refusalsOfAll() {
    return cgroup.map(Cgroup::refusalsByOwnLimit).orElse(0L);
  }

  Limits limits() {
    return limits;
  }

  int nice() {
    return nice;
  }

  /** Also beside cgroups, whose limits know nothing of the account's other processes. */
  OptionalLong rlimit() {
    return machine.rlimit(limits.hardOfAll().processes());
  }

  OptionalLong rlimitInSandbox() {
    return cgroup.isEmpty() && machine.countsSandboxesApart()
        ? OptionalLong.of(limits.hardOfOne().processes())
        : OptionalLong.empty();
  }
}
