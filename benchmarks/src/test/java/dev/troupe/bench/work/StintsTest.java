package dev.troupe.bench.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.troupe.bench.result.Spread;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class StintsTest {

  private static final Work WRITE = new Work("write", "MB");
  private static final Work APPEND = new Work("append", "record");

  private static Stint stint(double amount, int seconds, int processorSeconds) {
    return Stint.of(
        amount,
        Duration.ofSeconds(seconds),
        Duration.ofSeconds(processorSeconds),
        StopWatch.latencies());
  }

  @Test
  void messagesAreFoundByTheirColumnsName() {
    assertThat(
            Counts.segments(
                List.of("IpExt: A", "IpExt: 1", "TcpExt: B TCPOrigDataSent", "TcpExt: 2 3")))
        .isEqualTo(3);
    assertThat(Counts.segments(List.of("TcpExt: B", "TcpExt: 2"))).isNaN();
  }

  @Test
  void secondsForAGigabyteAreMillisForAMegabyte() {
    Stint stint = stint(500, 4, 3);
    assertThat(stint.perSecond()).isEqualTo(125);
    assertThat(stint.processorMillis()).isEqualTo(6);
    assertThat(stint.p50Millis()).isEmpty();
  }

  @Test
  void latenciesAreOfRequests() {
    Histogram latencies = StopWatch.latencies();
    latencies.recordValueWithCount(2_000, 98);
    latencies.recordValueWithCount(30_000, 2);
    Stint stint = Stint.of(100, Duration.ofSeconds(1), Duration.ZERO, latencies);
    assertThat(stint.p50Millis()).hasValueCloseTo(2.0, within(0.01));
    assertThat(stint.p99Millis()).hasValueCloseTo(30.0, within(0.1));
  }

  @Test
  void ratiosAreOfTheSameRun() {
    Stints stints = new Stints("troupe", "plain");
    for (int seconds : List.of(4, 10, 5)) {
      stints.add(WRITE, "troupe", stint(100, seconds, 8));
      stints.add(WRITE, "plain", stint(100, seconds / 2, 1));
    }
    assertThat(stints.ratio(WRITE)).isEqualTo(new Spread(0.5, 0.4, 0.5));
    assertThat(stints.spread(WRITE, "troupe", Stint::perSecond)).isEqualTo(new Spread(20, 10, 25));
    assertThat(stints.summary()).containsOnlyKeys("write");
    assertThat(stints.samples()).hasSize(6);
    assertThat(stints.samples().get(1))
        .containsEntry("work", "write")
        .containsEntry("system", "troupe")
        .containsEntry("run", 2)
        .containsEntry("seconds", 10.0);
  }

  @Test
  void theTableHasARowForEachWorkAndSystem() {
    Stints stints = new Stints("troupe", "plain");
    for (Work work : List.of(WRITE, APPEND)) {
      stints.add(work, "troupe", stint(3_000, 1, 6).with(new Counts(9_000, Double.NaN)));
      stints.add(work, "plain", stint(4_000, 1, 1));
    }
    assertThat(stints.table(List.of(WRITE, APPEND)).lines().map(line -> line.split(" +")))
        .hasSize(5)
        .element(1)
        .isEqualTo(
            new String[] {
              "write", "troupe", "MB", "3,000", "3,000", "3,000", "-", "-", "1.00", "6.00", "2.00",
              "3.00", "-", "0.75", "0.75", "0.75"
            });
  }
}
