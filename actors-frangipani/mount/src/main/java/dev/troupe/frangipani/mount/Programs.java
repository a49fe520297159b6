package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.troupe.frangipani.rescue.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the process behind a folder's sync, of which FUSE names only the thread: proc(5). */
final class Programs {
  private static final Pattern PROCESS = Pattern.compile("\nTgid:\\s+(\\d+)");

  /** The fields 2 and 22: the name, and the start in hundredths of a second after the boot. */
  private static final Pattern STAT = Pattern.compile("(?s)\\d+ \\((.*)\\)(?: \\S+){19} (\\d+) .*");

  private Programs() {}

  /**
   * Empty for a caller who must hear of every loss: sync(1), which asks for the writes of other
   * programs, and a thread that this process cannot see.
   */
  static Optional<Program> of(int thread) {
    long nanos = System.nanoTime(); // first, so that a freeze here cannot make the process younger
    try {
      Matcher process = PROCESS.matcher(read(thread + "/status"));
      return process.find()
          ? of(
              Long.parseLong(process.group(1)),
              read(process.group(1) + "/stat"),
              read("uptime"),
              nanos)
          : Optional.empty();
    } catch (IOException hidden) {
      return Optional.empty();
    }
  }

  static Optional<Program> of(long process, String stat, String uptime, long nanos) {
    Matcher fields = STAT.matcher(stat);
    if (!fields.matches() || fields.group(1).equals("sync")) {
      return Optional.empty();
    }
    long now = Math.round(100 * Double.parseDouble(uptime.substring(0, uptime.indexOf(' '))));
    long age = now - Long.parseLong(fields.group(2));
    // A container may show an uptime of its own.
    return age < 0
        ? Optional.empty()
        : Optional.of(new Program(process, nanos - Duration.ofMillis(10 * (age + 1)).toNanos()));
  }

  private static String read(String name) throws IOException {
    return Files.readString(Path.of("/proc", name), ISO_8859_1);
  }
}
