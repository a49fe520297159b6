package dev.troupe.frangipani.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Reads a thread's pending signals, which FUSE does not name. */
final class Signals {
  /** SIGHUP, SIGINT, SIGQUIT, SIGABRT, SIGKILL and SIGTERM. Other fatal ones show as SIGKILL. */
  private static final long ENDING =
      IntStream.of(1, 2, 3, 6, 9, 15).mapToLong(signal -> 1L << (signal - 1)).sum();

  private Signals() {}

  /** True also for a thread that this process cannot see. */
  static boolean isToldToEnd(int thread) {
    try {
      return Files.readAllLines(Path.of("/proc/" + thread + "/status"), StandardCharsets.ISO_8859_1)
          .stream()
          .filter(line -> line.startsWith("SigPnd:") || line.startsWith("ShdPnd:"))
          .anyMatch(line -> (Long.parseLong(line.substring(line.length() - 8), 16) & ENDING) != 0);
    } catch (IOException hidden) {
      return true;
    }
  }
}
