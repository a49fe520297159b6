package dev.troupe.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Gives real files the holes of a power failure. */
public final class Holes {
  private Holes() {}

  /** Zeroes at least one of the sectors or pages of a range, and returns the file's bytes. */
  public static byte[] punch(Path file, long from, long to, Random random) throws IOException {
    byte[] whole = Files.readAllBytes(file);
    byte[] bytes = whole.clone();
    int unit = random.nextBoolean() ? 512 : 4096;
    int holes = random.nextBoolean() ? 1 : random.nextInt(20);
    while (holes-- > 0 || Arrays.equals(bytes, whole)) {
      long at = random.nextLong(from, to) / unit * unit;
      Arrays.fill(
          bytes, (int) Math.max(from, at), (int) Math.min(bytes.length, at + unit), (byte) 0);
    }
    Files.write(file, bytes);
    return bytes;
  }

  public static List<Path> setAside(Path folder) throws IOException {
    return Disk.real().list(folder).stream()
        .filter(it -> it.toString().endsWith(".damaged"))
        .toList();
  }
}
