package dev.troupe.mapreduce.task.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A control group of Linux. Version 1 has a folder for each controller, version 2 one for all. */
record Cgroup(Version version, Path memory, Path pids, Path cpu) {

  private static final String PROCS = "cgroup.procs";

  /** The names of files and keys that differ between the versions. */
  enum Version {
    V1("memory.limit_in_bytes", "memory.swappiness", "memory.oom_control", "cpu.shares", 1024),
    V2("memory.max", "memory.swap.max", "memory.events", "cpu.weight", 100);

    private final String memoryLimit;
    private final String swap;
    private final String kills;
    private final String weight;
    private final int usualWeight;

    Version(String memoryLimit, String swap, String kills, String weight, int usualWeight) {
      this.memoryLimit = memoryLimit;
      this.swap = swap;
      this.kills = kills;
      this.weight = weight;
      this.usualWeight = usualWeight;
    }
  }

  /** The group of a process, from the texts of its files cgroup and mountinfo; see cgroups(7). */
  static Optional<Cgroup> of(String groups, String mounts) {
    Optional<Path> memory = folder(groups, mounts, "memory");
    Optional<Path> pids = folder(groups, mounts, "pids");
    Optional<Path> cpu = folder(groups, mounts, "cpu");
    return memory.isPresent() && pids.isPresent() && cpu.isPresent()
        ? Optional.of(new Cgroup(Version.V1, memory.get(), pids.get(), cpu.get()))
        : folder(groups, mounts, "").map(all -> new Cgroup(Version.V2, all, all, all));
  }

  /** Version 2 names no controller. A container's mount may begin below the hierarchy's root. */
  private static Optional<Path> folder(String groups, String mounts, String controller) {
    List<Path> found = new ArrayList<>();
    for (String[] group : groups.lines().map(line -> line.split(":", 3)).toList()) {
      for (String[] mount : mounts.lines().map(line -> line.split(" ", -1)).toList()) {
        String type = mount[mount.length - 3];
        boolean fits =
            controller.isEmpty()
                ? type.equals("cgroup2")
                : type.equals("cgroup") && names(mount[mount.length - 1], controller);
        if (fits && names(group[1], controller) && (group[2] + "/").startsWith(slashed(mount[3]))) {
          found.add(Path.of(mount[4], group[2].substring(mount[3].length())));
        }
      }
    }
    return found.stream().filter(Files::isDirectory).findFirst();
  }

  private static String slashed(String path) {
    return path.endsWith("/") ? path : path + "/";
  }

  private static boolean names(String list, String controller) {
    return List.of(list.split(",", -1)).contains(controller);
  }

  List<Path> folders() {
    return Stream.of(memory, pids, cpu).distinct().toList();
  }

  Cgroup child(String name) {
    return new Cgroup(version, memory.resolve(name), pids.resolve(name), cpu.resolve(name));
  }

  /** This group and those above it, where the limits of a container or a service may be set. */
  List<Cgroup> withAncestors() {
    Cgroup above = new Cgroup(version, above(memory), above(pids), above(cpu));
    return above.equals(this)
        ? List.of(this)
        : Stream.concat(Stream.of(this), above.withAncestors().stream()).toList();
  }

  private static Path above(Path folder) {
    return Files.exists(folder.resolveSibling(PROCS)) ? folder.getParent() : folder;
  }

  Cgroup create() throws IOException {
    for (Path folder : folders()) {
      Files.createDirectories(folder);
    }
    return this;
  }

  /** With swap, a task would not meet its limit, but keep the node's disks busy. */
  void limit(Amounts max) throws IOException {
    write(memory.resolve(version.memoryLimit), max.memory());
    write(pids.resolve("pids.max"), max.processes());
    if (Files.exists(memory.resolve(version.swap))) {
      write(memory.resolve(version.swap), 0);
    }
  }

  /** Gives the whole group the claim of one process with this nice value; see sched(7). */
  void weigh(int nice) throws IOException {
    if (Files.exists(cpu.resolve(version.weight))) {
      write(cpu.resolve(version.weight), Math.round(version.usualWeight / Math.pow(1.25, nice)));
    }
  }

  /** Version 2 hands controllers down only on request, and only from a group without processes. */
  void handDownControllers() throws IOException {
    if (version == Version.V2) {
      boolean hasCpu = controllers().contains("cpu");
      write(memory.resolve("cgroup.subtree_control"), "+memory +pids" + (hasCpu ? " +cpu" : ""));
    }
  }

  boolean canLimit() {
    return version == Version.V1 || controllers().containsAll(List.of("memory", "pids"));
  }

  private List<String> controllers() {
    return List.of(KernelFiles.read(memory.resolve("cgroup.controllers")).strip().split(" ", -1));
  }

  void add(long pid) throws IOException {
    for (Path folder : folders()) {
      write(folder.resolve(PROCS), pid);
    }
  }

  private static void write(Path file, Object value) throws IOException {
    Files.writeString(file, value.toString());
  }

  List<Long> members() {
    return KernelFiles.read(pids.resolve(PROCS)).lines().map(Long::valueOf).toList();
  }

  Amounts use() {
    String stat = KernelFiles.read(memory.resolve("memory.stat"));
    return new Amounts(
        version == Version.V1
            ? KernelFiles.sum(stat, "total_rss ", "total_shmem ")
            : KernelFiles.sum(stat, "anon ", "shmem "),
        KernelFiles.number(pids.resolve("pids.current")).orElse(0));
  }

  /** Version 1 writes a huge number for no limit. */
  OptionalLong memoryLimit() {
    OptionalLong limit = KernelFiles.number(memory.resolve(version.memoryLimit));
    return limit.orElse(0) > Resource.MEMORY.max ? OptionalLong.empty() : limit;
  }

  OptionalLong processLimit() {
    return KernelFiles.number(pids.resolve("pids.max"));
  }

  /** Whether the kernel kills all its members when it kills one for memory, as in Kubernetes. */
  boolean diesAsOne() {
    return count(memory.resolve("memory.oom.group"), "") > 0;
  }

  /** Whether the kernel has killed a member for memory, whatever limit was met. */
  boolean hasKilled() {
    return count(memory.resolve(version.kills), "oom_kill ") > 0;
  }

  /** Whether its own limit on memory was met. */
  boolean wasFull() {
    return version == Version.V1
        ? count(memory.resolve("memory.failcnt"), "") > 0
        : count(memory.resolve(version.kills), "oom ") > 0;
  }

  boolean hasRefusedProcess() {
    return count(pids.resolve("pids.events"), "max ") > 0;
  }

  /** From Linux 6.11 on, version 2 counts a refusal at the limit's group, not at the forker's. */
  long refusalsByOwnLimit() {
    return count(pids.resolve("pids.events.local"), "max ");
  }

  private static long count(Path file, String key) {
    return KernelFiles.sum(KernelFiles.read(file), key);
  }

  List<Cgroup> children() {
    return folders().stream()
        .flatMap(folder -> Stream.ofNullable(folder.toFile().listFiles(it -> it.isDirectory())))
        .flatMap(Stream::of)
        .map(folder -> child(folder.getName()))
        .distinct()
        .toList();
  }

  /** Kills its members and removes it, with the groups below it; false if some still die. */
  boolean remove() {
    children().forEach(Cgroup::remove);
    members().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    folders().forEach(folder -> folder.toFile().delete());
    return folders().stream().noneMatch(Files::exists);
  }
}
