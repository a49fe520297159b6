package dev.troupe.mapreduce.task.limits;

import dev.troupe.mapreduce.task.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A child JVM and all programs that it starts, under the limits of one attempt. */
public final class Container {

  static final Path SHELL = Path.of("/bin/sh");

  /**
   * Takes the rlimits of processes and data, the nice value, the folders of a cgroup up to "--",
   * and a command. The shell confines itself and then becomes the command, so nothing runs outside
   * the limits. For dash, -p is what -u is for other shells.
   */
  private static final String ENTER =
      """
      limit=$1 data=$2 nice=$3
      shift 3
      while [ "$1" != -- ]; do echo 0 > "$1/cgroup.procs" || exit; shift; done
      shift
      {
        echo 1000 > /proc/self/oom_score_adj
        [ -z "$limit" ] || ulimit -u "$limit" || ulimit -p "$limit"
        [ -z "$data" ] || ulimit -d "$data"
      } 2> /dev/null
      [ "$nice" = 0 ] || ! command -v nice > /dev/null || exec nice -n "$nice" "$@"
      exec "$@"
      """;

  private final Containers all;
  private final String id;
  private final Optional<Cgroup> cgroup;
  private volatile Process leader;
  private volatile Runnable kill;
  private volatile boolean sessionIsLowered;
  private volatile boolean demoted;

  // Of the attempt that runs, under this object's lock.
  private Optional<String> owner = Optional.empty();
  private Optional<Fault> verdict = Optional.empty();
  private Amounts peak = Amounts.NONE;
  private Amounts peakOfOthers = Amounts.NONE;
  private long killsBefore;
  private long refusalsBefore;

  Container(Containers all, String id, Optional<Cgroup> cgroup) {
    this.all = all;
    this.id = id;
    this.cgroup = cgroup;
  }

  /** Makes the builder start its command in here, under the same pid. */
  public void confine(ProcessBuilder builder) {
    builder.environment().put(ProcessTable.MARK, id);
    builder.command(
        entering(
            all.rlimit(), all.limits().dataOfProcess(), all.nice(), folders(), builder.command()));
  }

  /** Adds the limit that a command can get only once it is inside a sandbox. */
  public List<String> inSandbox(List<String> command) {
    OptionalLong rlimit = all.rlimitInSandbox();
    return rlimit.isEmpty()
        ? command
        : entering(rlimit, OptionalLong.empty(), 0, List.of(), command);
  }

  private static List<String> entering(
      OptionalLong rlimit,
      OptionalLong data,
      int nice,
      List<String> folders,
      List<String> command) {
    if (!Files.isExecutable(SHELL)) {
      return command;
    }
    List<String> words = new ArrayList<>(List.of(SHELL.toString(), "-c", ENTER, "troupe-task"));
    words.add(rlimit.isPresent() ? Long.toString(rlimit.getAsLong()) : "");
    words.add(data.isPresent() ? Long.toString(data.getAsLong() >> 10) : "");
    words.add(Integer.toString(nice));
    words.addAll(folders);
    words.add("--");
    words.addAll(command);
    return words;
  }

  private List<String> folders() {
    return cgroup.stream().flatMap(it -> it.folders().stream()).map(Path::toString).toList();
  }

  /** How to find its processes without the node: their variable, and their cgroup's folders. */
  public List<String> traces() {
    return Stream.concat(Stream.of(ProcessTable.MARK + "=" + id), folders().stream()).toList();
  }

  /** Names its first process, and what ends them all. */
  public void started(Process first, Runnable ending) {
    kill = ending;
    leader = first;
  }

  /** The living processes beside the first. */
  public List<ProcessHandle> programs() {
    return cgroup.map(Cgroup::members).orElseGet(() -> all.livingIn(this)).stream()
        .filter(pid -> pid != leader.pid())
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .toList();
  }

  /** An attempt of this user, or of this job of an administrator, runs here from now on. */
  public void begin(String whose) {
    synchronized (this) {
      owner = Optional.of(whose);
      peak = Amounts.NONE;
      peakOfOthers = Amounts.NONE;
      killsBefore = cgroup.isEmpty() ? Machine.kills() : 0;
      refusalsBefore = all.refusalsOfAll();
    }
    all.wake();
  }

  /**
   * The attempt has ended, well or with this fault. Returns another fault if a limit was the cause.
   * A script may also ignore a killed worker or a refused fork, and end well with half its output.
   */
  public Optional<Fault> end(Optional<Fault> own) {
    all.check(false);
    synchronized (this) {
      owner = Optional.empty();
      Optional<Fault> found =
          verdict.or(this::mayHaveBeenRefused).or(() -> own.flatMap(this::causeOf));
      // The record is left out: the limit is not its fault, so it must not be skipped.
      return found.map(
          it -> new Fault(it.kind(), it.text(), own.map(Fault::trace).orElse(""), -1, -1));
    }
  }

  /** The kernel does not tell whose fork it was, so no attempt of that time can be trusted. */
  private Optional<Fault> mayHaveBeenRefused() {
    return Optional.of(LimitRules.refusedForOthers())
        .filter(any -> all.refusalsOfAll() > refusalsBefore);
  }

  /** Only the task's own failure tells of an rlimit, or of a kill outside a cgroup. */
  private Optional<Fault> causeOf(Fault fault) {
    if (LimitRules.tellsOfRefusal(fault) && all.rlimit().isPresent()) {
      return Optional.of(LimitRules.refused(all.limits(), peak, peakOfOthers));
    } else if (cgroup.isEmpty() && LimitRules.tellsOfKill(fault) && Machine.kills() > killsBefore) {
      return Optional.of(LimitRules.killed(all.limits(), false, peak, peakOfOthers));
    }
    return Optional.empty();
  }

  /** Notes a measurement. Returns a fault if the kernel has enforced a limit in its cgroup. */
  synchronized Optional<Fault> measured(Amounts own, Amounts ofAll) {
    peak = peak.max(own);
    peakOfOthers =
        peakOfOthers.max(
            new Amounts(ofAll.memory() - own.memory(), ofAll.processes() - own.processes()));
    if (cgroup.filter(Cgroup::hasKilled).isPresent()) {
      return Optional.of(
          LimitRules.killed(all.limits(), cgroup.get().wasFull(), peak, peakOfOthers));
    }
    return cgroup
        .filter(Cgroup::hasRefusedProcess)
        .map(any -> LimitRules.refused(all.limits(), peak, peakOfOthers));
  }

  /**
   * Fails the attempt of this owner; false if that has ended meanwhile. Then call {@link #kill}.
   */
  synchronized boolean condemn(Optional<String> seen, Fault fault) {
    if (owner.isEmpty() || !owner.equals(seen)) {
      return false;
    }
    verdict = Optional.of(fault);
    return true;
  }

  /** Fails the attempt that runs here, for a limit that another part of the node keeps. */
  public void fail(Fault fault) {
    condemn(owner(), fault);
    kill();
  }

  void kill() {
    kill.run();
  }

  /** Lowers its claim on the processor where no cgroup does. */
  void lowerClaim(List<ProcessTable.Entry> processes) {
    long pid = leader.pid();
    if (all.nice() == 0
        || processes.stream().noneMatch(one -> one.pid() == pid && one.session() == pid)) {
      return; // before setsid it would hit the node's session
    }
    if (!sessionIsLowered) {
      lowerSession(pid);
    }
    long busy = processes.stream().filter(one -> one.state() == 'R').count();
    if (!demoted && LimitRules.crowdsOut(busy, Runtime.getRuntime().availableProcessors())) {
      demoted = true;
      ProcessTable.outputOf("renice", "19", "-g", Long.toString(pid));
    }
  }

  /** Whether it has got the lowest priority, which an ordinary account cannot take back. */
  public boolean isDemoted() {
    return demoted;
  }

  /**
   * Where Linux schedules by session, a nice value counts only within one, and the session has its
   * own. An ordinary account may set ten of those a second, so this is tried until it works.
   */
  private void lowerSession(long pid) {
    Path file = ProcessTable.file(pid, "autogroup");
    try {
      if (Files.exists(file)) {
        Files.writeString(file, Integer.toString(all.nice()));
      }
      sessionIsLowered = true;
    } catch (IOException tooSoon) {
      // The next check tries again.
    }
  }

  String id() {
    return id;
  }

  Optional<Cgroup> cgroup() {
    return cgroup;
  }

  Optional<Process> leader() {
    return Optional.ofNullable(leader);
  }

  synchronized Optional<String> owner() {
    return owner;
  }

  synchronized boolean isCondemned() {
    return verdict.isPresent();
  }

  /** Its processes have been killed, or were never started. */
  public void close() {
    all.remove(this);
  }
}
