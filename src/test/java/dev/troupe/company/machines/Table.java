package dev.troupe.company.machines;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One row for each thing that was done to the machines, and what did not go as promised. */
final class Table {

  private static final String FORMAT = "%-44s %12s %10s %12s %8s %6s   %s%n";

  private final PrintStream out;
  private final long promisedMillis;
  private final List<String> broken = new ArrayList<>();

  /**
   * @param promisedMillis within what time machines are to be in step after a cut
   */
  Table(PrintStream out, long promisedMillis) {
    this.out = out;
    this.promisedMillis = promisedMillis;
    out.printf(
        FORMAT, "", "longest stop", "in step", "one cluster", "writes", "lost", "members of");
    out.printf(FORMAT, "", "of writes, s", "after, s", "after, s", "acked", "", "the cluster");
  }

  /**
   * Prints a row.
   *
   * @param cut after which a time is promised; empty for other deeds
   */
  void row(
      String what,
      Optional<Cut> cut,
      long stop,
      Recovery recovery,
      long writes,
      List<String> lost) {
    out.printf(
        FORMAT,
        what,
        seconds(stop),
        seconds(recovery.inStep()),
        seconds(recovery.oneCluster()),
        writes,
        lost.size(),
        recovery.cluster());
    out.flush();
    if (!lost.isEmpty()) {
      broken(what, "lost " + lost.subList(0, Math.min(5, lost.size())));
    }
    long limit = cut.map(it -> promisedMillis + it.stall().toMillis()).orElse(Long.MAX_VALUE);
    if (recovery.inStep() < 0 || recovery.inStep() > limit) {
      broken(what, "in step only after " + seconds(recovery.inStep()) + " s");
    }
    if (recovery.oneCluster() < 0) {
      broken(what, "not one cluster of all that run: " + recovery.cluster());
    }
  }

  private static String seconds(long millis) {
    return millis < 0 ? "> " + Recovery.LIMIT.toSeconds() : "%.1f".formatted(millis / 1e3);
  }

  /** Something that the product promises otherwise. */
  void broken(String what, String how) {
    broken.add(what + ": " + how);
  }

  /** Prints what did not go as promised; true if all did. */
  boolean end() {
    out.println(broken.isEmpty() ? "All as promised." : "Not as promised:");
    broken.forEach(it -> out.println("  " + it));
    return broken.isEmpty();
  }
}
