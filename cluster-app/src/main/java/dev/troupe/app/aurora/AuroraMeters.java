package dev.troupe.app.aurora;

import dev.troupe.app.metrics.Meters;
import dev.troupe.aurora.session.SqlCounters;
import dev.troupe.aurora.volume.VolumeCounters;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.aurora.volume.VolumeStatus.GroupStatus;
import dev.troupe.aurora.volume.VolumeStatus.ReplicaStatus;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The meters of a node's part of the volume, and of its client ports. */
public final class AuroraMeters {

  private final MultiGauge writer;
  private final MultiGauge lag;
  private final MultiGauge complete;
  private final MultiGauge scl;

  /** Registers them all. */
  public AuroraMeters(
      MeterRegistry registry,
      Supplier<VolumeCounters> node,
      Supplier<SqlCounters> sessions,
      Supplier<Number> sqlConnections,
      Supplier<Number> hranaConnections) {
    var meters = new Meters<>(registry, "troupe.aurora.", node);
    meters.count(
        "commits",
        "Transactions with changes that this writer made durable",
        VolumeCounters::commits);
    meters.count(
        "redo.messages",
        "Messages that this writer sent to segments",
        VolumeCounters::redoMessages);
    meters.count("redo.bytes", "Redo that this writer sent to segments", VolumeCounters::redoBytes);
    meters.count(
        "stream.bytes", "Redo that this writer sent to replicas", VolumeCounters::streamBytes);
    meters.count(
        "page.bytes", "The size of the pages that its commits changed", VolumeCounters::pageBytes);
    meters.count("cache.hits", "Reads of pages that needed no segment", VolumeCounters::cacheHits);
    meters.count(
        "page.fetches", "Reads of pages that needed a segment", VolumeCounters::pageFetches);
    meters.count(
        "gossiped.records",
        "Records that its segments got from others",
        VolumeCounters::gossipedRecords);
    meters.count(
        "repaired.pages",
        "Pages that its segments copied from others",
        VolumeCounters::repairedPages);
    meters.count(
        "damaged.pages", "Pages that its segments found damaged", VolumeCounters::damagedPages);
    meters.count(
        "statements",
        "Calls that this node's engines answered",
        any -> sessions.get().statements());
    meters.count(
        "errors", "Calls to this node's engines that failed", any -> sessions.get().errors());
    meters.gauge(
        "waiting.writes",
        "Sessions that wait for their turn to write",
        any -> sessions.get().waitingToWrite());
    meters.gauge("vcl", "The volume complete LSN; 0 except on the writer", VolumeCounters::vcl);
    meters.gauge("vdl", "The newest durable LSN that this node knows", VolumeCounters::vdl);
    meters.gauge("segments", "Segments that this node holds", VolumeCounters::segments);
    meters.gauge(
        "sql.connections",
        "Open connections with PostgreSQL's protocol",
        any -> sqlConnections.get().doubleValue());
    meters.gauge(
        "hrana.connections",
        "Open connections at the Hrana port",
        any -> hranaConnections.get().doubleValue());
    writer = meters.rows("writer", "1 if this node is the writer");
    lag =
        meters.rows("replica.lag.seconds", "The age of the oldest commit that this replica lacks");
    complete = meters.rows("segment.complete", "1 if the segment is complete and takes records");
    scl =
        meters.rows("segment.scl", "The LSN up to which the segment has all records of its group");
  }

  /** Shows what the manager knows of this node; nothing while it does not answer. */
  public synchronized void show(String self, Optional<VolumeStatus> status) {
    List<MultiGauge.Row<?>> writers = new ArrayList<>();
    List<MultiGauge.Row<?>> lags = new ArrayList<>();
    List<MultiGauge.Row<?>> states = new ArrayList<>();
    List<MultiGauge.Row<?>> points = new ArrayList<>();
    status.ifPresent(
        it -> writers.add(MultiGauge.Row.of(Tags.empty(), it.writer().equals(self) ? 1 : 0)));
    for (ReplicaStatus replica : status.map(VolumeStatus::replicas).orElse(List.of())) {
      if (replica.node().equals(self)) {
        lags.add(MultiGauge.Row.of(Tags.empty(), replica.lagMillis() / 1e3));
      }
    }
    for (GroupStatus group : status.map(VolumeStatus::groups).orElse(List.of())) {
      for (SegmentStatus segment : group.segments()) {
        if (segment.node().equals(self)) {
          Tags tags = Tags.of("group", "" + group.number(), "segment", "" + segment.id());
          states.add(MultiGauge.Row.of(tags, segment.state() == SegmentState.COMPLETE ? 1 : 0));
          points.add(MultiGauge.Row.of(tags, segment.scl()));
        }
      }
    }
    writer.register(writers, true);
    lag.register(lags, true);
    complete.register(states, true);
    scl.register(points, true);
  }
}
