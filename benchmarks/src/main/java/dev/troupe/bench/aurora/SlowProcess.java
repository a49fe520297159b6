package dev.troupe.bench.aurora;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/** Lets a process run only 5 of every 50 ms, until it is closed or this JVM ends. */
final class SlowProcess implements AutoCloseable {
  private static final long RUNNING_MILLIS = 5;
  private static final long STOPPED_MILLIS = 45;

  private final Process shell;
  private final Thread pacer = new Thread(this::pace, "bench-slow");

  SlowProcess(ProcessHandle process) throws IOException {
    // One shell for all signals, because a process for each would itself load the machine.
    String script = "trap '' INT; while read -r s; do kill -s $s $0; done; kill -s CONT $0";
    shell = new ProcessBuilder("sh", "-c", script, "" + process.pid()).start();
    pacer.setDaemon(true);
    pacer.start();
  }

  private void pace() {
    try (OutputStream signals = shell.getOutputStream()) {
      for (boolean stop = true; ; stop = !stop) {
        signals.write((stop ? "STOP\n" : "CONT\n").getBytes(US_ASCII));
        signals.flush();
        Thread.sleep(stop ? STOPPED_MILLIS : RUNNING_MILLIS);
      }
    } catch (IOException | InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    boolean paced = pacer.isAlive();
    pacer.interrupt();
    if (shell.onExit().join().exitValue() != 0 || !paced) {
      throw new IOException("the node could not be slowed");
    }
  }
}
