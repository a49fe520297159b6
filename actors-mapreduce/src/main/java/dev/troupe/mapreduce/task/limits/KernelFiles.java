package dev.troupe.mapreduce.task.limits;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The small files of /proc and of cgroups, which may vanish at any moment. */
final class KernelFiles {
  static final Path PROC = Path.of("/proc");

  private KernelFiles() {}

  /** Empty if it cannot be read. Files in /proc/sys must be read in one call. */
  static String read(Path file) {
    try (InputStream in = new FileInputStream(file.toFile())) {
      StringBuilder text = new StringBuilder();
      byte[] piece = new byte[4096];
      for (int count = in.read(piece); count > 0; count = in.read(piece)) {
        text.append(new String(piece, 0, count, StandardCharsets.ISO_8859_1));
      }
      return text.toString();
    } catch (IOException gone) {
      return "";
    }
  }

  /** The number after this key at the start of a line. Empty for "max" and "unlimited" too. */
  static OptionalLong number(String text, String key) {
    for (String line : text.split("\n", -1)) {
      if (line.startsWith(key)) {
        String word = line.substring(key.length()).strip().split(" ", 2)[0];
        try {
          return OptionalLong.of(Long.parseLong(word));
        } catch (NumberFormatException noNumber) {
          return OptionalLong.empty();
        }
      }
    }
    return OptionalLong.empty();
  }

  static OptionalLong number(Path file) {
    return number(read(file), "");
  }

  /** The sum of the numbers after these keys. */
  static long sum(String text, String... keys) {
    long sum = 0;
    for (String key : keys) {
      sum += number(text, key).orElse(0);
    }
    return sum;
  }
}
