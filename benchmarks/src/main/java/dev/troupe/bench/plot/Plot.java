package dev.troupe.bench.plot;

import dev.troupe.bench.peer.Peer;
import dev.troupe.bench.plan.Load;
import dev.troupe.bench.plan.Plan;
import dev.troupe.bench.result.Machine;
import dev.troupe.bench.result.Sample;
import dev.troupe.bench.result.Samples;
import dev.troupe.bench.result.Spread;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.ToDoubleFunction;
import org.jfree.chart.ChartUtils;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.axis.LogarithmicAxis;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYErrorRenderer;
import org.jfree.chart.title.TextTitle;
import org.jfree.data.xy.YIntervalSeries;
import org.jfree.data.xy.YIntervalSeriesCollection;

/** Draws rates and latencies over the requests under way: medians, with bars for all runs. */
public record Plot(Machine machine, Plan plan, Samples samples) {

  private static final int PIXELS = 1_000;

  /** A logarithmic axis has no zero. */
  private static final double MIN_VALUE = 0.001;

  /** Writes a PNG file, and makes its folder. */
  public void writeTo(Path file, Instant at) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    ChartUtils.saveChartAsPNG(file.toFile(), chart(at), PIXELS, PIXELS);
  }

  JFreeChart chart(Instant at) {
    var panels = new CombinedDomainXYPlot(new LogarithmicAxis("requests under way"));
    panels.add(panel("a second", Sample::perSecond));
    panels.setFixedLegendItems(panels.getLegendItems()); // the same in each panel
    panels.add(panel("p50 in ms", Sample::p50Millis));
    panels.add(panel("p99 in ms", Sample::p99Millis));
    JFreeChart chart = new JFreeChart("Three replicas on one machine, " + at, panels);
    chart.addSubtitle(new TextTitle(machine.describe()));
    return chart;
  }

  private XYPlot panel(String unit, ToDoubleFunction<Sample> figure) {
    var lines = new YIntervalSeriesCollection();
    for (String kind : plan.loads().stream().map(Load::kind).distinct().toList()) {
      for (Peer peer : plan.peers()) {
        boolean stale = kind.equals("read") && !peer.linearizableReads();
        var line =
            new YIntervalSeries(peer.name() + ", " + kind + (stale ? " (may be stale)" : ""));
        for (Load load : plan.loads().stream().filter(it -> it.kind().equals(kind)).toList()) {
          Spread runs =
              samples.spread(
                  peer.name(), load, it -> Math.max(MIN_VALUE, figure.applyAsDouble(it)));
          line.add(load.outstanding(), runs.median(), runs.least(), runs.greatest());
        }
        lines.addSeries(line);
      }
    }
    XYErrorRenderer bars = new XYErrorRenderer();
    bars.setDefaultLinesVisible(true);
    for (int line = 0; line < lines.getSeriesCount(); line++) {
      bars.setSeriesPaint(line, Color.getHSBColor((float) line / lines.getSeriesCount(), 1, 0.7f));
      bars.setSeriesShape(line, XYErrorRenderer.DEFAULT_SHAPE);
    }
    return new XYPlot(lines, null, new LogarithmicAxis(unit), bars);
  }
}
