package dev.troupe.app.mapreduce;

import dev.troupe.app.metrics.Meters;
import dev.troupe.mapreduce.RegistryStatus;
import dev.troupe.mapreduce.WorkerStatus;
import dev.troupe.mapreduce.cluster.MapReduceNode;
import io.micrometer.core.instrument.MeterRegistry;

/** What a node's part of MapReduce measures. */
final class MapReduceMeters {

  private MapReduceMeters() {}

  static void bind(MeterRegistry meters, MapReduceNode node) {
    var worker = new Meters<>(meters, "troupe.mapreduce.", () -> node.workerStatus().orElseThrow());
    var jobs = new Meters<>(meters, "troupe.mapreduce.jobs.", node::registryStatus);
    worker.gauge("slots", "Task attempts that this node can run at once", WorkerStatus::slots);
    worker.gauge("running", "Task attempts that run on this node", WorkerStatus::running);
    worker.count("attempts", "Task attempts begun on this node", WorkerStatus::begun);
    worker.count("failures", "Task attempts that failed on this node", WorkerStatus::failed);
    jobs.gauge("running", "Jobs that this node coordinates", RegistryStatus::running);
    jobs.gauge("waiting", "Jobs that wait for a coordinator on this node", RegistryStatus::waiting);
  }
}
