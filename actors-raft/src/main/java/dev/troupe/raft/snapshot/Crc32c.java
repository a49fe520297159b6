package dev.troupe.raft.snapshot;

import dev.troupe.net.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Checksums of snapshots that consist of several files. */
public final class Crc32c {
  /** Polynomials over GF(2) have their lowest power in the highest bit here. */
  private static final int CASTAGNOLI = 0x82f63b78;

  private static final int X_TO_THE_8 = 1 << 23;

  private Crc32c() {}

  public static int of(byte[] bytes, int length) {
    return Hashes.crc32c(bytes, 0, length);
  }

  public static int of(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return of(in);
    }
  }

  public static int of(InputStream in) throws IOException {
    CRC32C crc = new CRC32C();
    byte[] buffer = new byte[1 << 16];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      crc.update(buffer, 0, read);
    }
    return (int) crc.getValue();
  }

  /** Of two runs of bytes in a row: each byte of the second multiplies the first's by x^8. */
  public static int concat(int first, int second, long secondBytes) {
    int shifted = first;
    int power = X_TO_THE_8;
    for (long left = secondBytes; left > 0; left /= 2) {
      if (left % 2 == 1) {
        shifted = times(shifted, power);
      }
      power = times(power, power);
    }
    return shifted ^ second;
  }

  /** By Horner's rule, from the highest power of {@code a} down. */
  private static int times(int a, int b) {
    int product = 0;
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      product = (product >>> 1) ^ ((product & 1) * CASTAGNOLI) ^ ((a >>> bit & 1) * b);
    }
    return product;
  }
}
