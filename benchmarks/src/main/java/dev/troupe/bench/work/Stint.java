package dev.troupe.bench.work;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import org.HdrHistogram.Histogram;

/**
 * One work, done once by one system.
 *
 * @param amount in the work's unit
 * @param processor time of all processes that took part
 * @param p50Millis half of the requests took at most this; empty if the work is no requests
 * @param p99Millis likewise 99 of 100
 */
public record Stint(
    double amount,
    Duration time,
    Duration processor,
    OptionalDouble p50Millis,
    OptionalDouble p99Millis,
    Counts counts) {

  private static final double HALF = 50;
  private static final double NEARLY_ALL = 99;
  private static final double THOUSAND = 1000;
  private static final double NANOS = 1e9;

  /** One whose messages and syncs were not counted. */
  public Stint(
      double amount,
      Duration time,
      Duration processor,
      OptionalDouble p50Millis,
      OptionalDouble p99Millis) {
    this(amount, time, processor, p50Millis, p99Millis, Counts.UNKNOWN);
  }

  /**
   * Does the arithmetic.
   *
   * @param latencies of its requests, in microseconds
   */
  static Stint of(double amount, Duration time, Duration processor, Histogram latencies) {
    boolean requests = latencies.getTotalCount() > 0;
    return new Stint(
        amount,
        time,
        processor,
        requests ? millis(latencies, HALF) : OptionalDouble.empty(),
        requests ? millis(latencies, NEARLY_ALL) : OptionalDouble.empty());
  }

  private static OptionalDouble millis(Histogram latencies, double percent) {
    return OptionalDouble.of(latencies.getValueAtPercentile(percent) / THOUSAND);
  }

  /** The same with these counts. */
  public Stint with(Counts counted) {
    return new Stint(amount, time, processor, p50Millis, p99Millis, counted);
  }

  /** Messages for each unit. */
  public OptionalDouble messages() {
    return forEachUnit(counts.messages());
  }

  /** Syncs for each unit. */
  public OptionalDouble syncs() {
    return forEachUnit(counts.syncs());
  }

  private OptionalDouble forEachUnit(double count) {
    return Double.isNaN(count) ? OptionalDouble.empty() : OptionalDouble.of(count / amount);
  }

  /** How long it took. */
  public double seconds() {
    return time.toNanos() / NANOS;
  }

  /** Units a second. */
  public double perSecond() {
    return amount / seconds();
  }

  /** Processor time of all. */
  public double processorSeconds() {
    return processor.toNanos() / NANOS;
  }

  /** Processor time for each unit; of a MB that is as many seconds for a GB. */
  public double processorMillis() {
    return THOUSAND * processorSeconds() / amount;
  }

  /** For programs: names and values of JSON. */
  Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("amount", amount);
    figures.put("seconds", seconds());
    figures.put("perSecond", perSecond());
    figures.put("processorSeconds", processorSeconds());
    p50Millis.ifPresent(millis -> figures.put("p50Millis", millis));
    p99Millis.ifPresent(millis -> figures.put("p99Millis", millis));
    messages().ifPresent(count -> figures.put("messagesPerUnit", count));
    syncs().ifPresent(count -> figures.put("syncsPerUnit", count));
    return figures;
  }
}
