package dev.troupe.mapreduce.task.limits;

import static dev.troupe.mapreduce.task.limits.KernelFiles.PROC;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machine's processes, sorted into containers without cgroups. A process belongs to the
 * container of its session or of its parent. A daemon has left both, but still has the container's
 * id in its environment.
 */
final class ProcessTable {

  /** The variable with a container's id. */
  static final String MARK = "TROUPE_CONTAINER";

  private static final String PS = "/bin/ps";

  /** After a longer pause between two scans, a pid may be another process's. */
  private static final Duration REMEMBERED = Duration.ofSeconds(3);

  /**
   * One process.
   *
   * @param session its process group, where ps tells no session
   * @param resident bytes, with those of mapped files
   * @param state as ps shows it: R runs or waits for a processor, and Z has ended
   */
  record Entry(
      long pid, long parent, long session, long threads, long resident, char state, long started) {

    /** Tells it from a later process with its pid. */
    List<Long> identity() {
      return List.of(pid, started);
    }

    /** In proc(5)'s stat the numbers follow the name, which may have any character. */
    static Optional<Entry> ofStat(long pid, String stat) {
      String[] field = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 23);
      return field.length < 23
          ? Optional.empty()
          : Optional.of(
              new Entry(
                  pid,
                  Long.parseLong(field[1]),
                  Long.parseLong(field[3]),
                  Long.parseLong(field[17]),
                  Long.parseLong(field[21]) << 12,
                  field[0].charAt(0),
                  Long.parseLong(field[19])));
    }

    static Entry ofPs(String line) {
      String[] field = line.strip().split(" +", -1);
      return new Entry(
          Long.parseLong(field[0]),
          Long.parseLong(field[1]),
          Long.parseLong(field[2]),
          1,
          Long.parseLong(field[3]) << 10,
          field[4].charAt(0),
          0);
    }
  }

  private final boolean hasProc;
  private final long self = ProcessHandle.current().pid();

  /** These are not read again, so a scan costs little on a machine with many processes. */
  private final Set<Long> strangers = new HashSet<>();

  private Map<List<Long>, String> members = Map.of();
  private long scanned = System.nanoTime();

  ProcessTable(boolean hasProc) {
    this.hasProc = hasProc;
  }

  /** False on Windows. */
  static boolean isReadable() {
    return Machine.HAS_PROC || Files.isExecutable(Path.of(PS));
  }

  /** The processes by container, given each container's id by the pid of its first process. */
  synchronized Map<String, List<Entry>> scan(Map<Long, String> leaders) {
    if (System.nanoTime() - scanned > REMEMBERED.toNanos()) {
      strangers.clear();
      members = Map.of();
    }
    Map<Long, Entry> entries = new HashMap<>();
    (hasProc ? fromProc() : fromPs()).forEach(entry -> entries.put(entry.pid, entry));
    Map<List<Long>, String> found = new HashMap<>();
    Map<String, List<Entry>> sorted = new HashMap<>();
    for (Entry entry : entries.values()) {
      containerOf(entry, entries, leaders)
          .or(() -> marked(entry))
          .ifPresent(
              id -> {
                found.put(entry.identity(), id);
                sorted.computeIfAbsent(id, any -> new ArrayList<>()).add(entry);
              });
    }
    members = found;
    scanned = System.nanoTime();
    return sorted;
  }

  private Optional<String> containerOf(
      Entry entry, Map<Long, Entry> entries, Map<Long, String> leaders) {
    // The count ends a circle of parents, which pids that are used again could make.
    Entry at = entry;
    for (int depth = 0; at != null && depth < entries.size(); depth++) {
      String id =
          leaders.getOrDefault(
              at.pid, leaders.getOrDefault(at.session, members.get(at.identity())));
      if (id != null) {
        return Optional.of(id);
      }
      at = entries.get(at.parent);
    }
    return Optional.empty();
  }

  /** The node's own child may be a leader that is not yet known as one. */
  private Optional<String> marked(Entry entry) {
    if (!hasProc || entry.parent == self) {
      return Optional.empty();
    }
    Path file = file(entry.pid, "environ");
    String variables = KernelFiles.read(file);
    Optional<String> id =
        Stream.of(variables.split("\0", -1))
            .filter(variable -> variable.startsWith(MARK + "="))
            .map(variable -> variable.substring(MARK.length() + 1))
            .findFirst();
    // In the middle of exec a process has no variables.
    if (id.isEmpty() && (!variables.isEmpty() || entry.state == 'S' || entry.state == 'I')) {
      strangers.add(entry.pid);
    }
    return id;
  }

  private List<Entry> fromProc() {
    Set<Long> pids = pids();
    strangers.retainAll(pids);
    pids.removeAll(strangers);
    return pids.stream().flatMap(pid -> entry(pid).stream()).toList();
  }

  private static List<Entry> fromPs() {
    return outputOf(PS, "-A", "-opid=", "-oppid=", "-opgid=", "-orss=", "-ostate=")
        .lines()
        .map(Entry::ofPs)
        .toList();
  }

  private static Set<Long> pids() {
    return Stream.ofNullable(PROC.toFile().list())
        .flatMap(Stream::of)
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Optional<Entry> entry(long pid) {
    return Entry.ofStat(pid, KernelFiles.read(file(pid, "stat")));
  }

  static Path file(long pid, String name) {
    return PROC.resolve(pid + "/" + name);
  }

  /**
   * The use of these processes.
   *
   * @param exact whether a page that forked workers share counts once, which takes much longer
   */
  Amounts use(List<Entry> processes, boolean exact) {
    return processes.stream()
        .map(one -> new Amounts(hasProc ? memory(one.pid, exact) : one.resident, one.threads))
        .reduce(Amounts.NONE, Amounts::plus);
  }

  private static long memory(long pid, boolean exact) {
    String shares = exact ? KernelFiles.read(file(pid, "smaps_rollup")) : "";
    if (shares.contains("Pss_Anon:")) {
      return KernelFiles.sum(shares, "Pss_Anon:", "Pss_Shmem:") << 10;
    } else if (shares.contains("Pss:")) {
      return KernelFiles.sum(shares, "Pss:") << 10;
    }
    return KernelFiles.sum(KernelFiles.read(file(pid, "status")), "RssAnon:", "RssShmem:") << 10;
  }

  static long threadsOf(long uid) {
    long threads = 0;
    for (long pid : pids()) {
      try {
        if (Machine.owner(file(pid, "")) == uid) {
          threads += entry(pid).map(Entry::threads).orElse(0L);
        }
      } catch (IOException ended) {
        // It no longer counts.
      }
    }
    return threads;
  }

  /** Empty if the system lacks the program. */
  static String outputOf(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    try (InputStream out =
        builder.redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.ISO_8859_1);
    } catch (IOException missing) {
      return "";
    }
  }
}
