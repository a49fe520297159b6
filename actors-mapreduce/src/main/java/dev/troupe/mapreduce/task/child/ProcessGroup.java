package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.task.limits.Container;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process with all programs that it starts. Where the system allows, the process leads a session
 * and a process group of its own, so that programs whose parent has ended are found too. Its {@link
 * Container} also knows those that have left both.
 */
final class ProcessGroup {

  /**
   * Makes the command after it the leader of a session, under the same pid. macOS has no setsid.
   */
  static final List<String> NEW_SESSION = withSetsid().or(ProcessGroup::withPerl).orElse(List.of());

  private static final Path SHELL = Path.of("/bin/sh");
  private static final Duration TO_DIE = Duration.ofSeconds(10);

  /** Programs outside the process group can start others until each is killed by itself. */
  private static final int MAX_ROUNDS = 20;

  /**
   * Sends the group each signal that a line names. Kills it after KILL, or when its input ends
   * because the node has died. In that case it also looks for the session's other groups, such as
   * {@code timeout} makes, and for daemons, by the {@link Container#traces} after the leader's pid.
   * A process's name may have line breaks, so only the last line of its stat has the numbers.
   */
  private static final String WATCHDOG =
      """
      leader=$1 mark=$2
      shift 2
      while read -r line && [ "$line" != KILL ]; do kill "-$line" "-$leader"; done
      kill -9 "-$leader"
      [ "$line" != KILL ] || exit
      in_session() { [ "$4" = "$leader" ] && kill -9 "-$3"; }
      for stat in /proc/[0-9]*/stat; do
        line=
        while read -r part; do line=$part; done < "$stat"
        in_session ${line##*) }
      done
      for round in 1 2 3 4 5; do
        found=
        for file in $(grep -lsF "$mark" /proc/[0-9]*/environ); do
          file=${file#/proc/} found=yes
          kill -9 "${file%/environ}"
        done
        for group; do
          while read -r pid; do kill -9 "$pid"; done < "$group/cgroup.procs"
          rmdir "$group" || [ ! -d "$group" ] || found=yes
        done
        [ -n "$found" ] || exit
        sleep 1
      done
      """;

  private final Process leader;
  private final Container container;
  private final Optional<Process> watchdog;
  private boolean killed;
  private boolean suspended;

  private ProcessGroup(Process leader, Container container, Optional<Process> watchdog) {
    this.leader = leader;
    this.container = container;
    this.watchdog = watchdog;
  }

  static Optional<List<String>> withSetsid() {
    return program("setsid").map(List::of);
  }

  static Optional<List<String>> withPerl() {
    return program("perl")
        .map(perl -> List.of(perl, "-MPOSIX", "-e", "POSIX::setsid(); exec { $ARGV[0] } @ARGV"));
  }

  private static Optional<String> program(String name) {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.concat(Stream.of("/usr/bin", "/bin"), Stream.of(path.split(File.pathSeparator)))
        .map(folder -> new File(folder, name))
        .filter(file -> file.isAbsolute() && file.isFile() && file.canExecute())
        .map(File::getPath)
        .findFirst();
  }

  /**
   * Starts the builder's command in the container.
   *
   * @param newSession {@link #NEW_SESSION}, but for tests
   */
  static ProcessGroup start(ProcessBuilder builder, List<String> newSession, Container container)
      throws IOException {
    container.confine(builder);
    Process leader = builder.command(after(newSession, builder.command())).start();
    if (newSession.isEmpty() || !Files.isExecutable(SHELL)) {
      return new ProcessGroup(leader, container, Optional.empty()).endingWithLeader();
    }
    // In a session of its own too, or a signal to the node's group would end it with the node.
    List<String> script =
        List.of(SHELL.toString(), "-c", WATCHDOG, "troupe-watchdog", Long.toString(leader.pid()));
    ProcessBuilder watchdog =
        new ProcessBuilder(after(newSession, after(script, container.traces())))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectErrorStream(true);
    watchdog.environment().keySet().retainAll(List.of("PATH"));
    try {
      return new ProcessGroup(leader, container, Optional.of(watchdog.start())).endingWithLeader();
    } catch (IOException e) {
      leader.destroyForcibly();
      throw e;
    }
  }

  /** A later kill could hit another process that has got the leader's pid by then. */
  private ProcessGroup endingWithLeader() {
    container.started(leader, this::kill);
    var unused = leader.onExit().thenRun(this::kill);
    return this;
  }

  private static List<String> after(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  Process leader() {
    return leader;
  }

  /** The programs that the leader has started, and that still run. */
  List<ProcessHandle> programs() {
    return container.programs();
  }

  List<ProcessHandle> members() {
    return Stream.concat(Stream.of(leader.toHandle()), programs().stream()).toList();
  }

  /** Suspends the leader's process group, or lets it go on. That needs the watchdog. */
  synchronized void suspend(boolean wanted) {
    if (killed || suspended == wanted || watchdog.isEmpty()) {
      return;
    }
    suspended = wanted;
    try {
      OutputStream lines = watchdog.get().getOutputStream();
      lines.write((wanted ? "STOP\n" : "CONT\n").getBytes(StandardCharsets.US_ASCII));
      lines.flush();
    } catch (IOException e) {
      kill(); // somebody has killed the watchdog, so nothing could let the group go on
    }
  }

  /** Ends them all, without waiting. Only the first call counts, as pids are used again. */
  synchronized void kill() {
    if (killed) {
      return;
    }
    killed = true;
    List<ProcessHandle> programs = programs();
    leader.toHandle().destroyForcibly(); // the Process would also drop what is in its pipes
    // Only a signal to the whole group also reaches a program that is just being started.
    watchdog.ifPresent(ProcessGroup::tellToKill);
    Set<ProcessHandle> signalled = new HashSet<>();
    for (int round = 0; round < MAX_ROUNDS && signalled.addAll(programs); round++) {
      programs.forEach(ProcessHandle::destroyForcibly);
      programs = programs();
    }
  }

  private static void tellToKill(Process watchdog) {
    try (OutputStream line = watchdog.getOutputStream()) {
      line.write("KILL\n".getBytes(StandardCharsets.US_ASCII));
    } catch (IOException e) {
      // Somebody has killed it; what could be found without it has ended.
    }
  }

  /** Waits for the end after {@link #kill}; the leader's exit code, or -1 if it does not end. */
  int awaitEnd() {
    try {
      if (watchdog.isPresent()) {
        watchdog.get().waitFor(TO_DIE.toSeconds(), TimeUnit.SECONDS);
      }
      return leader.waitFor(TO_DIE.toSeconds(), TimeUnit.SECONDS) ? leader.exitValue() : -1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return -1;
    }
  }
}
