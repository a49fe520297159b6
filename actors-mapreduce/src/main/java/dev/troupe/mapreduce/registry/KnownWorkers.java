package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.MapReduceSettings;
import dev.troupe.mapreduce.protocol.MapReduceMessage.WorkerReport;
import dev.troupe.mapreduce.task.sandbox.Sandboxes;
import dev.troupe.net.NodeClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The last report of each worker that the registry has heard of lately. */
public final class KnownWorkers {

  private record Heard(WorkerReport report, long nanos) {}

  private final NodeClock clock;
  private final Duration timeout;
  private final long firstReportsDue;

  /** The longest silent first. */
  private final Map<String, Heard> heard = new LinkedHashMap<>();

  public KnownWorkers(NodeClock clock, MapReduceSettings settings) {
    this.clock = clock;
    this.timeout = settings.workerTimeout();
    this.firstReportsDue = clock.monotonicNanos() + 2 * settings.heartbeatInterval().toNanos();
  }

  public void take(WorkerReport report) {
    heard.remove(report.worker().node());
    heard.put(report.worker().node(), new Heard(report, clock.monotonicNanos()));
    forgetSilent();
  }

  private void forgetSilent() {
    long now = clock.monotonicNanos();
    var oldest = heard.values().iterator();
    while (oldest.hasNext() && now - oldest.next().nanos() >= timeout.toNanos()) {
      oldest.remove();
    }
  }

  /** By the names of their nodes. */
  List<WorkerReport> heardWithin(Duration time) {
    long now = clock.monotonicNanos();
    return heard.values().stream()
        .filter(worker -> now - worker.nanos() < time.toNanos())
        .map(Heard::report)
        .sorted(Comparator.comparing(report -> report.worker().node()))
        .toList();
  }

  public List<WorkerReport> reports() {
    return heardWithin(timeout);
  }

  /** How many tasks they can run at once. */
  int slots() {
    return reports().stream().mapToInt(WorkerReport::slots).sum();
  }

  /** The highest cluster version that any of them knows; 0 without a worker. */
  int clusterVersion() {
    return reports().stream().mapToInt(WorkerReport::format).max().orElse(0);
  }

  /** Whether the registry is too new to have heard any. A job's admission depends on them. */
  boolean areAwaited() {
    return heard.isEmpty() && clock.monotonicNanos() - firstReportsDue < 0;
  }

  /** Whether no worker has a sandbox yet, but one may have soon. */
  boolean areTryingSandboxes() {
    return whyNoneHasSandbox().isPresent()
        && reports().stream().anyMatch(one -> one.noSandbox().equals(Sandboxes.UNTRIED));
  }

  /** Empty if one has a sandbox, or if there is no worker, for which a job waits. */
  Optional<String> whyNoneHasSandbox() {
    List<WorkerReport> all = reports();
    return all.stream()
        .findFirst()
        .filter(first -> all.stream().noneMatch(one -> one.noSandbox().isEmpty()))
        .map(WorkerReport::sandboxRefusal);
  }
}
