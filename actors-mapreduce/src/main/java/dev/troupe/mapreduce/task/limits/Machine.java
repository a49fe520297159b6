package dev.troupe.mapreduce.task.limits;

import static dev.troupe.mapreduce.task.limits.KernelFiles.PROC;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What the machine, or the node's container, service and account, allow this process. */
final class Machine {
  static final boolean HAS_PROC = Files.isReadable(PROC.resolve("self/stat"));

  private final Optional<Cgroup> cgroup = Cgroup.of(ofSelf("cgroup"), ofSelf("mountinfo"));
  private final List<Cgroup> above = cgroup.map(Cgroup::withAncestors).orElse(List.of());
  private final List<Cgroup> withMemoryLimit =
      above.stream().filter(group -> group.memoryLimit().isPresent()).toList();
  private final long uid =
      KernelFiles.number(ofSelf("status").replace('\t', ' '), "Uid:").orElse(-1);
  private final OptionalLong accountLimit = readAccountLimit();

  private static String ofSelf(String file) {
    return KernelFiles.read(PROC.resolve("self").resolve(file));
  }

  /** RLIMIT_NPROC, which counts all of an account's threads, and does not bind root. */
  private OptionalLong readAccountLimit() {
    if (uid == 0) {
      return OptionalLong.empty();
    }
    return HAS_PROC
        ? KernelFiles.number(ofSelf("limits"), "Max processes")
        : KernelFiles.number(ProcessTable.outputOf("/bin/sh", "-c", "ulimit -u"), "");
  }

  Optional<Cgroup> cgroup() {
    return cgroup;
  }

  /** Whether the kernel would kill the node together with a task. */
  boolean diesWithTasks() {
    return above.stream().anyMatch(Cgroup::diesAsOne);
  }

  long uid() {
    return uid;
  }

  static long owner(Path file) throws IOException {
    return Integer.toUnsignedLong((Integer) Files.getAttribute(file, "unix:uid"));
  }

  /** Its memory, and the processes and threads that the node could still start. */
  Amounts size() {
    long memory =
        ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    long processes = Long.MAX_VALUE;
    for (String name : List.of("sys/kernel/pid_max", "sys/kernel/threads-max")) {
      long max = KernelFiles.number(PROC.resolve(name)).orElse(Long.MAX_VALUE);
      processes = Math.min(processes, max - threads());
    }
    for (Cgroup group : above) {
      memory = Math.min(memory, group.memoryLimit().orElse(memory));
      if (group.processLimit().isPresent()) {
        processes = Math.min(processes, group.processLimit().getAsLong() - group.use().processes());
      }
    }
    if (accountLimit.isPresent()) {
      processes = Math.min(processes, accountLimit.getAsLong() - ProcessTable.threadsOf(uid));
    }
    return new Amounts(memory, processes);
  }

  /** The threads of the whole machine, also those that a container does not see. */
  private static long threads() {
    String load = KernelFiles.read(PROC.resolve("loadavg"));
    return KernelFiles.sum(load.substring(load.indexOf('/') + 1), "");
  }

  /** The bytes that can be had before the kernel kills; unlimited where it does not tell. */
  long availableMemory(boolean withSwap) {
    String info = KernelFiles.read(PROC.resolve("meminfo"));
    long swap = withSwap ? KernelFiles.sum(info, "SwapFree:") : 0;
    long bytes =
        info.contains("MemAvailable:")
            ? (KernelFiles.sum(info, "MemAvailable:") + swap) << 10
            : Long.MAX_VALUE;
    for (Cgroup group : withMemoryLimit) {
      bytes = Math.min(bytes, group.memoryLimit().orElse(Long.MAX_VALUE) - group.use().memory());
    }
    return bytes;
  }

  /** How many processes the kernel has killed for memory. */
  static long kills() {
    return KernelFiles.sum(KernelFiles.read(PROC.resolve("vmstat")), "oom_kill ");
  }

  boolean hasRlimit() {
    return uid != 0 && (HAS_PROC || accountLimit.isPresent());
  }

  /**
   * The RLIMIT_NPROC for tasks. The kernel compares the account's count with the limit of whoever
   * forks, so the node can still start threads when its tasks no longer can.
   */
  OptionalLong rlimit(long ofAllTasks) {
    long limit = accountLimit.orElse(Long.MAX_VALUE);
    long others = threads();
    long wanted = others > 0 ? others + ofAllTasks : Long.MAX_VALUE;
    return hasRlimit()
        ? OptionalLong.of(Math.min(limit - limit / 10, wanted))
        : OptionalLong.empty();
  }

  /** From Linux 5.14 on, RLIMIT_NPROC counts each user namespace, and so each sandbox, apart. */
  boolean countsSandboxesApart() {
    String[] version = System.getProperty("os.version").split("\\D+", -1);
    return hasRlimit()
        && HAS_PROC
        && Integer.parseInt(version[0]) * 1000 + Integer.parseInt(version[1]) >= 5014;
  }
}
