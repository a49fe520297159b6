package dev.troupe.frangipani.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
      return isToldToEnd(
          Files.readAllLines(Path.of("/proc/" + thread + "/status"), StandardCharsets.ISO_8859_1));
    } catch (IOException hidden) {
      return true;
    }
  }

  /** A program blocks a signal to finish its work first. */
  static boolean isToldToEnd(List<String> status) {
    long pending = mask(status, "SigPnd:") | mask(status, "ShdPnd:");
    return (pending & ~mask(status, "SigBlk:") & ENDING) != 0;
  }

  private static long mask(List<String> status, String field) {
    return status.stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.substring(line.length() - 8), 16))
        .findFirst()
        .orElse(0);
  }
}
