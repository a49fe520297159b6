package dev.troupe.mapreduce.task.child;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process with all programs that it starts. Where the system allows, the process leads a session
 * and a process group of its own, so that programs whose parent has ended are found too. Elsewhere
 * only its descendants are known.
 */
final class ProcessGroup {

  /**
   * Makes the command after it the leader of a session, under the same pid. macOS has no setsid.
   */
  static final List<String> NEW_SESSION = withSetsid().or(ProcessGroup::withPerl).orElse(List.of());

  private static final Path SHELL = Path.of("/bin/sh");
  private static final Path PROC = Path.of("/proc");
  private static final Duration TO_DIE = Duration.ofSeconds(10);

  /**
   * Sends the group each signal that a line names. Kills it after KILL, or when its input ends
   * because the node has died. In that case it also looks for the session's other groups, such as
   * {@code timeout} makes. A process's name may have line breaks, so only the last line of its stat
   * has the numbers.
   */
  private static final String WATCHDOG =
      """
      while read -r line && [ "$line" != KILL ]; do kill "-$line" "-$1"; done
      [ "$line" = KILL ] || for stat in /proc/[0-9]*/stat; do
        line=
        while read -r part; do line=$part; done < "$stat"
        set -- "$1" ${line##*) }
        [ "$5" = "$1" ] && kill -9 "-$4"
      done
      kill -9 "-$1"
      """;

  private final Process leader;
  private final Optional<Process> watchdog;
  private boolean killed;
  private boolean suspended;

  private ProcessGroup(Process leader, Optional<Process> watchdog) {
    this.leader = leader;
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
   * Starts the builder's command.
   *
   * @param newSession {@link #NEW_SESSION}, but for tests
   */
  static ProcessGroup start(ProcessBuilder builder, List<String> newSession) throws IOException {
    Process leader = builder.command(after(newSession, builder.command())).start();
    if (newSession.isEmpty() || !Files.isExecutable(SHELL)) {
      return new ProcessGroup(leader, Optional.empty()).endingWithLeader();
    }
    // In a session of its own too, or a signal to the node's group would end it with the node.
    List<String> script =
        List.of(SHELL.toString(), "-c", WATCHDOG, "troupe-watchdog", Long.toString(leader.pid()));
    ProcessBuilder watchdog =
        new ProcessBuilder(after(newSession, script))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectErrorStream(true);
    watchdog.environment().clear();
    try {
      return new ProcessGroup(leader, Optional.of(watchdog.start())).endingWithLeader();
    } catch (IOException e) {
      leader.destroyForcibly();
      throw e;
    }
  }

  /** A later kill could hit another process that has got the leader's pid by then. */
  private ProcessGroup endingWithLeader() {
    var unused = leader.onExit().thenRun(this::kill);
    return this;
  }

  private static List<String> after(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  Process leader() {
    return leader;
  }

  /** Whether a program runs that the leader has started. */
  boolean hasPrograms() {
    return hasProc() ? !programs().isEmpty() : leader.children().findAny().isPresent();
  }

  private static boolean hasProc() {
    return Files.isReadable(PROC.resolve("self/stat"));
  }

  /** The leader's children and the members of its session, as far as Linux lists them. */
  private List<ProcessHandle> programs() {
    String[] names = hasProc() ? PROC.toFile().list() : null;
    String own = Long.toString(leader.pid());
    List<ProcessHandle> found = new ArrayList<>();
    for (String name : names == null ? new String[0] : names) {
      if (Character.isDigit(name.charAt(0)) && !name.equals(own) && runsUnder(name, own)) {
        ProcessHandle.of(Long.parseLong(name)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** proc(5): after the name in parentheses come the state, the parent, the group, the session. */
  private static boolean runsUnder(String pid, String leader) {
    try {
      String stat = Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 5);
      return fields.length == 5
          && !fields[0].equals("Z")
          && (fields[1].equals(leader) || fields[3].equals(leader));
    } catch (IOException hasEnded) {
      return false;
    }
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
    List<ProcessHandle> descendants = leader.descendants().toList();
    leader.toHandle().destroyForcibly(); // the Process would also drop what is in its pipes
    descendants.forEach(ProcessHandle::destroyForcibly);
    programs().forEach(ProcessHandle::destroyForcibly);
    // Only a signal to the whole group also reaches a program that is just being started.
    watchdog.ifPresent(ProcessGroup::tellToKill);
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
