package dev.troupe.raft.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What this process takes of its machine: from Linux's /proc, or else as far as the JVM knows. */
final class ProcessUsage {

  record Cpu(double userSeconds, double systemSeconds) {}

  private static final double TICKS_PER_SECOND = 100;
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");
  private static final Pattern TIMES = Pattern.compile(".*\\)(?: \\S+){11} (\\d+) (\\d+)");

  private ProcessUsage() {}

  static long residentBytes() {
    return find("status", RESIDENT)
        .map(found -> 1024 * Long.parseLong(found.group(1)))
        .orElseGet(Runtime.getRuntime()::totalMemory);
  }

  static Cpu cpu() {
    return find("stat", TIMES)
        .map(found -> new Cpu(seconds(found.group(1)), seconds(found.group(2))))
        .orElseGet(ProcessUsage::cpuOfJvm);
  }

  private static Cpu cpuOfJvm() {
    Duration total = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    return new Cpu(total.toMillis() / 1e3, 0);
  }

  private static double seconds(String ticks) {
    return Long.parseLong(ticks) / TICKS_PER_SECOND;
  }

  private static Optional<Matcher> find(String file, Pattern pattern) {
    try {
      return Optional.of(pattern.matcher(Files.readString(Path.of("/proc/self", file), ISO_8859_1)))
          .filter(Matcher::find);
    } catch (IOException notLinux) {
      return Optional.empty();
    }
  }
}
