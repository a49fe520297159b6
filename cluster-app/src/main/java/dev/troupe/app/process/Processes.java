package dev.troupe.app.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Signals to processes, and whether they are still there. */
public final class Processes {

  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration KILL_LIMIT = Duration.ofSeconds(5);

  /** The index of {@code num_threads} among a process's fields. */
  private static final int THREADS = 17;

  /** Begins the line of a process's status that has a bit for each pending signal. */
  private static final String PENDING = "ShdPnd:";

  private static final long SIGKILL = 1L << 8;

  private Processes() {}

  /** True unless the process has ended; one that waits to be reaped by its parent has ended. */
  public static boolean isAlive(ProcessHandle process) {
    return process.isAlive() && !isZombie(process.pid());
  }

  /** The state is that of the first thread. The others keep files and ports until they end. */
  private static boolean isZombie(long pid) {
    try {
      String[] fields = ProcessStart.fields(pid);
      return fields[0].equals("Z") && Integer.parseInt(fields[THREADS]) <= 1;
    } catch (IOException e) {
      return false; // not Linux, or gone: isAlive() has the word
    }
  }

  /** Waits for those that have got SIGKILL: they linger while the system frees their memory. */
  public static void awaitKilled(List<ProcessHandle> processes) {
    awaitEnd(processes.stream().filter(Processes::isKilled).toList(), KILL_LIMIT);
  }

  private static boolean isKilled(ProcessHandle process) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status")).stream()
          .filter(line -> line.startsWith(PENDING))
          .map(line -> Long.parseUnsignedLong(line.substring(PENDING.length()).strip(), 16))
          .anyMatch(signals -> (signals & SIGKILL) != 0);
    } catch (IOException e) {
      return false; // not Linux, or gone
    }
  }

  /**
   * Asks the processes to end, lets frozen ones hear it, and kills those that are still there when
   * the time is up.
   *
   * @param getsLonger is asked before that, and may throw to leave them alive
   * @return those that had to be killed
   */
  public static List<ProcessHandle> stop(
      List<ProcessHandle> processes, Duration limit, BooleanSupplier getsLonger) {
    processes.forEach(ProcessHandle::destroy);
    wake(processes);
    List<ProcessHandle> stubborn = awaitEnd(processes, limit);
    while (!stubborn.isEmpty() && getsLonger.getAsBoolean()) {
      stubborn = awaitEnd(stubborn, limit);
    }
    stubborn.forEach(ProcessHandle::destroyForcibly);
    List<ProcessHandle> immortal = awaitEnd(stubborn, KILL_LIMIT);
    if (!immortal.isEmpty()) {
      throw new IllegalStateException("processes that outlive SIGKILL: " + immortal);
    }
    return stubborn;
  }

  /** A process stopped by SIGSTOP gets SIGTERM only when it goes on. */
  private static void wake(List<ProcessHandle> processes) {
    if (processes.isEmpty()) {
      return;
    }
    List<String> command = new ArrayList<>(List.of("kill", "-CONT"));
    processes.forEach(process -> command.add(Long.toString(process.pid())));
    try {
      Process kill =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      kill.waitFor(1, TimeUnit.SECONDS);
    } catch (IOException e) {
      // Without a kill command frozen processes do not hear SIGTERM; SIGKILL ends them after the
      // limit.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static List<ProcessHandle> awaitEnd(List<ProcessHandle> processes, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    List<ProcessHandle> left = processes.stream().filter(Processes::isAlive).toList();
    while (!left.isEmpty() && System.nanoTime() < deadline && Waits.pause(POLL)) {
      left = left.stream().filter(Processes::isAlive).toList();
    }
    return left;
  }
}
