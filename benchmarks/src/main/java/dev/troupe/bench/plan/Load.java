package dev.troupe.bench.plan;

import dev.troupe.bench.result.Measured;
import dev.troupe.bench.result.Point;
import dev.troupe.bench.result.Sample;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What the client asks for, and how much of it at the same time.
 *
 * @param write commands that go through the log, or linearizable queries
 * @param outstanding requests without a reply; each reply is followed by a new request at once
 * @param aim how many times as many as the others ours should do
 */
public record Load(boolean write, int outstanding, OptionalDouble aim) implements Point {

  /** The most that a front takes from one client. */
  public static final int MAX_OUTSTANDING = 65_536;

  public Load {
    if (outstanding < 1 || outstanding > MAX_OUTSTANDING) {
      throw new IllegalArgumentException(
          "outstanding must be from 1 to " + MAX_OUTSTANDING + ", not " + outstanding);
    }
  }

  /** Without an aim. */
  public Load(boolean write, int outstanding) {
    this(write, outstanding, OptionalDouble.empty());
  }

  /** Tells of a sample under it, as a line of progress. */
  public String line(int run, Measured system, Sample sample) {
    return String.format(
        Locale.ROOT,
        "run %d, %s, %d outstanding: %,.0f %ss/s, p99 %.2f ms%s",
        run,
        system.name(),
        outstanding,
        sample.perSecond(),
        kind(),
        sample.p99Millis(),
        sample.failed() == 0 ? "" : ", " + sample.failed() + " failed");
  }

  @Override
  public String kind() {
    return write ? "write" : "read";
  }

  @Override
  public String label() {
    return Integer.toString(outstanding);
  }

  @Override
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("kind", kind());
    figures.put("outstanding", outstanding);
    return figures;
  }
}
