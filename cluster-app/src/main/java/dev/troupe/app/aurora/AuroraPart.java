package dev.troupe.app.aurora;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.Panel;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.aurora.AuroraNode;
import dev.troupe.aurora.hrana.HranaPort;
import dev.troupe.aurora.postgres.PostgresPort;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.aurora.volume.VolumeStatus.GroupStatus;
import dev.troupe.aurora.volume.VolumeStatus.SegmentState;
import dev.troupe.aurora.volume.VolumeStatus.SegmentStatus;
import dev.troupe.raft.RaftStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** What a node with the role shows of it. */
final class AuroraPart implements NodeService.Running {
  /** Health and meters wait for the status, and the database serves without its manager. */
  private static final long MANAGER_MILLIS = 500;

  private final String self;
  private final AuroraNode aurora;
  private final PostgresPort sql;
  private final HranaPort hrana;
  private final SqlCalls calls;
  private volatile Optional<AuroraMeters> meters = Optional.empty();

  /** From the manager's last answer, also if that came too late for its own call. */
  private volatile Optional<String> lastProblem = Optional.empty();

  AuroraPart(String self, AuroraNode aurora, PostgresPort sql, HranaPort hrana, SqlCalls calls) {
    this.self = self;
    this.aurora = aurora;
    this.sql = sql;
    this.hrana = hrana;
    this.calls = calls;
  }

  @Override
  public CompletionStage<ServiceStatus> status(List<RaftStatus> groups, Duration limit) {
    long millis = Math.min(MANAGER_MILLIS, limit.toMillis() / 2);
    return aurora
        .admin()
        .status()
        .whenComplete(
            (volume, failure) -> lastProblem = volume == null ? Optional.empty() : volume.problem())
        .handle((volume, failure) -> Optional.ofNullable(volume))
        .toCompletableFuture()
        .completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
        .thenApply(this::status);
  }

  private ServiceStatus status(Optional<VolumeStatus> volume) {
    meters.ifPresent(it -> it.show(self, volume));
    ServiceStatus status =
        aurora.isReady()
            ? ServiceStatus.ready()
            : ServiceStatus.unready(
                lastProblem.orElse("is neither a writer with a quorum nor a replica that follows"));
    if (status.problem().isEmpty()) {
      volume.ifPresent(it -> noteDamage(it, status));
    }
    status.details().put("manager", aurora.managerNode().orElse(null));
    volume.ifPresent(it -> describe(it, status.details()));
    return status;
  }

  static void noteDamage(VolumeStatus volume, ServiceStatus status) {
    volume.problem().ifPresent(status::degrade);
    if (volume.writerState() == VolumeStatus.WriterState.READ_ONLY) {
      status.degrade("the writer has no write quorum; start the nodes that are away, or add room");
    }
  }

  private void describe(VolumeStatus volume, ObjectNode json) {
    json.put("writer", volume.writer().isEmpty() ? null : volume.writer())
        .put("settled", volume.settled())
        .put("vcl", volume.vcl())
        .put("vdl", volume.vdl());
    StringBuilder words = new StringBuilder("VCL " + volume.vcl() + ", VDL " + volume.vdl());
    for (var replica : volume.replicas()) {
      if (replica.node().equals(self)) {
        json.put("lag", replica.lag()).put("lagMillis", replica.lagMillis());
        words.append(", lag ").append(replica.lagMillis()).append(" ms");
      }
    }
    ArrayNode segments = json.putArray("segments");
    int complete = 0;
    for (GroupStatus group : volume.groups()) {
      for (SegmentStatus segment : group.segments()) {
        if (segment.node().equals(self)) {
          segments.add(VolumeJson.of(segment).put("group", group.number()));
          complete += segment.state() == SegmentState.COMPLETE ? 1 : 0;
        }
      }
    }
    json.put("log", "%s, %s of %s segments complete".formatted(words, complete, segments.size()));
  }

  @Override
  public List<String> actors() {
    return aurora.actors();
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    meters =
        Optional.of(
            new AuroraMeters(
                registry,
                aurora::counters,
                aurora::sqlCounters,
                sql::connections,
                hrana::connections));
  }

  @Override
  public Map<String, NodeService.Route> routes() {
    return Map.of("/sql", calls.route());
  }

  @Override
  public List<Panel> panels() {
    Panel.Data volume = query -> aurora.admin().status().thenApply(VolumeJson::of);
    return List.of(new Panel("aurora", "Aurora", AuroraPart.class, Map.of("volume", volume)));
  }

  @Override
  public void close() {
    calls.close();
    sql.close();
    hrana.close();
  }
}
