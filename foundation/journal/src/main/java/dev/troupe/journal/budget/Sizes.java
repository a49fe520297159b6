package dev.troupe.journal.budget;

import java.util.List;
import java.util.Locale;

/** Formats numbers of bytes for people. */
public final class Sizes {
  private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private Sizes() {}

  public static String of(long bytes) {
    int unit = (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10;
    double count = bytes / (double) (1L << (10 * unit));
    return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", count, UNITS.get(unit));
  }
}
