package dev.troupe.bench.work;

import dev.troupe.bench.drive.Meter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Counts messages and syncs as Linux sees them, so that any release and any peer is counted alike.
 * They are those of the whole machine, and NaN where the system does not tell.
 *
 * @param messages TCP segments with data; messages that are sent together count once
 * @param syncs flushes of the disks' caches; syncs at the same moment may share one
 */
public record Counts(double messages, double syncs) {

  /** For a work that was not counted. */
  public static final Counts UNKNOWN = new Counts(Double.NaN, Double.NaN);

  private static final Path NETWORK = Path.of("/proc/net/netstat");

  /** Since the machine has started. A disk that has never flushed has no cache. */
  public static Counts now() throws IOException {
    long flushes = Meter.flushes().orElse(0);
    return new Counts(
        Files.isReadable(NETWORK) ? segments(Files.readAllLines(NETWORK)) : Double.NaN,
        flushes == 0 ? Double.NaN : flushes);
  }

  /** A line of values follows each line of names. */
  static double segments(List<String> netstat) {
    for (int line = 0; line + 1 < netstat.size(); line += 2) {
      int column = List.of(netstat.get(line).split(" ", -1)).indexOf("TCPOrigDataSent");
      if (column >= 0) {
        return Double.parseDouble(netstat.get(line + 1).split(" ", -1)[column]);
      }
    }
    return Double.NaN;
  }

  /** Subtracts an earlier reading. */
  public Counts since(Counts before) {
    return new Counts(messages - before.messages, syncs - before.syncs);
  }
}
