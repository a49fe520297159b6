package dev.troupe.bench.plot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.peer.Peer;
import dev.troupe.bench.peer.Peers;
import dev.troupe.bench.plan.Layout;
import dev.troupe.bench.plan.Load;
import dev.troupe.bench.plan.Plan;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Sample;
import dev.troupe.bench.result.Samples;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlotTest {

  private static final int RUNS = 2;
  private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");

  @TempDir Path folder;

  private final List<Peer> peers = List.of(Peers.ours(), Peers.others().get(0));
  private final Samples samples = new Samples();

  private final Machine machine =
      new Machine(2, "Linux <6> & \"on\"", "amd64", "17", 0.5, Duration.ofNanos(123_456));

  private Plot plot(Load... loads) {
    List<Load> all = List.of(loads);
    for (int run = 1; run <= RUNS; run++) {
      for (Load load : all) {
        for (int system = 0; system < peers.size(); system++) {
          double rate = 1_000.0 * load.outstanding() * run * (system + 1);
          samples.add(peers.get(system).name(), load, sample(rate));
        }
      }
    }
    Duration second = Duration.ofSeconds(1);
    Plan plan = new Plan(Layout.SOCKETS, peers, all, RUNS, second, second, 256, folder);
    return new Plot(machine, plan, samples);
  }

  private static Sample sample(double perSecond) {
    return new Sample(
        perSecond, 0, 1_000 / perSecond, 2, 3, OptionalDouble.empty(), OptionalDouble.empty(), 0);
  }

  @Test
  void eachPointHasTheMedianAndTheRangeOfItsRuns() {
    JFreeChart chart = plot(new Load(true, 1), new Load(true, 64), new Load(false, 16)).chart(AT);
    XYPlot rates = ((CombinedDomainXYPlot) chart.getPlot()).getSubplots().get(0);
    var lines = (YIntervalSeriesCollection) rates.getDataset();

    assertThat(lines.getSeriesCount()).isEqualTo(4);
    assertThat(lines.getSeriesKey(3).toString()).isEqualTo("jgroups-raft, read (may be stale)");
    YIntervalSeries ourWrites = lines.getSeries(0);
    assertThat(ourWrites.getX(1)).isEqualTo(64.0);
    assertThat(
            List.of(ourWrites.getYLowValue(1), ourWrites.getYValue(1), ourWrites.getYHighValue(1)))
        .containsExactly(64_000.0, 96_000.0, 128_000.0);
    assertThat(chart.getTitle().getText()).contains("2026-01-02T03:04:05Z");
  }
}
