package dev.troupe.bench.mapreduce;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;

/**
 * Lines of 100 bytes like those of the sort benchmark (§5.3): ten random printable characters, the
 * line's number and a filler. They are the same each time.
 */
final class LinesMaker {
  private static final int LENGTH = 100;
  private static final int KEY = 10;
  private static final int NUMBER_AT = 12;
  private static final int FILLER_AT = 31;
  private static final int FILLER_RUN = 4;

  private LinesMaker() {}

  /** Writes as many lines as it takes to reach so many bytes. */
  static void write(Path file, long bytes) throws IOException {
    SplittableRandom random = new SplittableRandom(20_041_206);
    byte[] line = new byte[LENGTH];
    Arrays.fill(line, (byte) ' ');
    line[LENGTH - 1] = '\n';
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 16)) {
      for (long number = 0; number * LENGTH < bytes; number++) {
        for (int i = 0; i < KEY; i++) {
          line[i] = (byte) random.nextInt('!', '~' + 1);
        }
        byte[] digits = HexFormat.of().toHexDigits(number).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(digits, 0, line, NUMBER_AT, digits.length);
        for (int i = FILLER_AT; i < LENGTH - 1; i += FILLER_RUN) {
          Arrays.fill(line, i, i + FILLER_RUN, (byte) random.nextInt('A', 'Z' + 1));
        }
        out.write(line);
      }
    }
  }
}
